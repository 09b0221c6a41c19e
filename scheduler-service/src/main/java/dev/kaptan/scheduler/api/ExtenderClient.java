package dev.kaptan.scheduler.api;

import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.scheduler.config.ExtenderSettings;
import dev.kaptan.scheduler.config.ExtenderSettings.Tls;
import dev.kaptan.scheduler.framework.Extender.ExtenderException;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;
import dev.kaptan.service.httpclient.ReconnectingHttpClient;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Map;

import javax.net.ssl.SSLContext;

/** The HTTP client for one extender. It never sends cluster credentials. */
public final class ExtenderClient {
    private static final int OK = 200;
    private static final EnvironmentProxySelector PROXIES =
            EnvironmentProxySelector.FROM_PROCESS_ENV;

    /** How much larger than the request a response may be, to allow for failure reasons. */
    private static final long RESPONSE_ALLOWANCE_BYTES = 4L << 20;

    private final ExtenderSettings settings;
    private final HttpClient http;

    /**
     * Creates the client.
     *
     * @throws IllegalArgumentException if the certificate files are unusable
     */
    public ExtenderClient(ExtenderSettings settings) {
        this.settings = settings;
        var tls = settings.urlPrefix().startsWith("https:") ? settings.tls() : null;
        this.http =
                ReconnectingHttpClient.forCalls(PROXIES, context(tls))
                        .connectTimeout(settings.timeout())
                        .build();
    }

    private static SSLContext context(@Nullable Tls tls) {
        Config config =
                new ConfigBuilder(Config.empty())
                        .withTrustCerts(tls == null || tls.insecure() || tls.caFile() == null)
                        .withCaCertFile(tls == null ? null : tls.caFile())
                        .withClientCertFile(tls == null ? null : tls.certFile())
                        .withClientKeyFile(tls == null ? null : tls.keyFile())
                        .build();
        try {
            return SSLUtils.sslContext(config);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException(
                    "the certificates of an extender cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Calls the extender.
     *
     * @throws ExtenderException if there is no valid response within the timeout
     */
    ExtenderResponse send(String verb, Map<String, Object> args) {
        var url = settings.urlPrefix() + "/" + verb;
        var body = ModelSerialization.SHARED.asJson(args);
        var request =
                PROXIES.request(URI.create(url))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body))
                        .build();
        var response = await(url, request, RESPONSE_ALLOWANCE_BYTES + 2L * body.length());
        if (response.statusCode() != OK) {
            throw new ExtenderException(
                    "failed %s with extender at URL %s, code %d"
                            .formatted(verb, url, response.statusCode()));
        }
        var text = new String(response.body(), StandardCharsets.UTF_8);
        try {
            return new ExtenderResponse(ModelSerialization.SHARED.unmarshal(text, Object.class));
        } catch (RuntimeException noJson) {
            var failure =
                    new ExtenderException("the extender at %s did not return JSON".formatted(url));
            failure.initCause(noJson);
            throw failure;
        }
    }

    /** Sends the request and waits for the response. The timeout also covers reading the body. */
    private HttpResponse<byte[]> await(String url, HttpRequest request, long maxBytes) {
        try {
            return BoundedHttpCall.send(http, request, maxBytes, settings.timeout());
        } catch (HttpTimeoutException late) {
            throw new ExtenderException(
                    "Post \"%s\": no response within %d ms"
                            .formatted(url, settings.timeout().toMillis()));
        } catch (IOException failed) {
            throw new ExtenderException("Post \"%s\": %s".formatted(url, failed));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new ExtenderException("the scheduler is shutting down");
        }
    }
}
