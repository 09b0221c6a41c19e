package dev.kaptan.scheduler.api;

import dev.kaptan.scheduler.config.ExtenderSettings;
import dev.kaptan.scheduler.config.ExtenderSettings.Tls;
import dev.kaptan.scheduler.framework.Extender.ExtenderException;
import dev.kaptan.service.httpclient.BoundedHttpCall;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.fabric8.kubernetes.client.utils.Serialization;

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

/** Sends questions to one extender. It never gets credentials of the cluster. */
public final class ExtenderClient {
    private static final int OK = 200;

    /** For the reasons that an answer adds to what it repeats of the question. */
    private static final long REASONS = 4L << 20;

    private final ExtenderSettings settings;
    private final HttpClient http;

    /**
     * @throws IllegalArgumentException if the files of its certificates cannot be used
     */
    public ExtenderClient(ExtenderSettings settings) {
        this.settings = settings;
        var builder = HttpClient.newBuilder().connectTimeout(settings.timeout());
        if (settings.urlPrefix().startsWith("https:")) {
            builder.sslContext(context(settings.tls()));
        }
        this.http = builder.build();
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
     * @throws ExtenderException if there is no good answer in time
     */
    ExtenderResponse ask(String verb, Map<String, Object> question) {
        var url = settings.urlPrefix() + "/" + verb;
        var body = Serialization.asJson(question);
        var request =
                HttpRequest.newBuilder(URI.create(url))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body))
                        .build();
        var response = await(url, request, REASONS + 2L * body.length());
        if (response.statusCode() != OK) {
            throw new ExtenderException(
                    "failed %s with extender at URL %s, code %d"
                            .formatted(verb, url, response.statusCode()));
        }
        var text = new String(response.body(), StandardCharsets.UTF_8);
        try {
            return new ExtenderResponse(Serialization.unmarshal(text, Object.class));
        } catch (RuntimeException noJson) {
            throw new ExtenderException("the extender at %s does not answer JSON".formatted(url));
        }
    }

    /** The whole exchange has so much time, however slowly its end trickles in. */
    private HttpResponse<byte[]> await(String url, HttpRequest request, long most) {
        try {
            return BoundedHttpCall.send(http, request, most, settings.timeout());
        } catch (HttpTimeoutException late) {
            throw new ExtenderException(
                    "Post \"%s\": no answer within %d ms"
                            .formatted(url, settings.timeout().toMillis()));
        } catch (IOException failed) {
            throw new ExtenderException("Post \"%s\": %s".formatted(url, failed));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new ExtenderException("the scheduler stops");
        }
    }
}
