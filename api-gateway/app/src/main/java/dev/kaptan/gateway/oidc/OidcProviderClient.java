package dev.kaptan.gateway.oidc;

import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;
import dev.kaptan.service.httpclient.ReconnectingHttpClient;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Fetches an OIDC provider's documents over HTTPS, with time and size limits. */
final class OidcProviderClient {

    /** Generous, because a provider that has just started, or a busy host, takes many seconds. */
    static final Duration TIMEOUT = Duration.ofSeconds(25);

    private static final long MAX_DOCUMENT_BYTES = 1 << 20;

    private OidcProviderClient() {}

    static JwksSource.DocumentFetcher of(String authorities) {
        return of(authorities, EnvironmentProxySelector.FROM_PROCESS_ENV, TIMEOUT);
    }

    static JwksSource.DocumentFetcher of(
            String authorities, EnvironmentProxySelector proxies, Duration timeout) {
        HttpClient client = httpClient(authorities, proxies);
        return uri -> get(client, proxies, uri, "", timeout);
    }

    static HttpClient httpClient(String authorities, EnvironmentProxySelector proxies) {
        return ReconnectingHttpClient.forCalls(
                        proxies, PemFiles.trusting(authorities, UnaryOperator.identity()))
                .connectTimeout(TIMEOUT)
                .build();
    }

    /**
     * @param accessToken empty for none
     */
    static byte[] get(
            HttpClient client,
            EnvironmentProxySelector proxies,
            URI uri,
            String accessToken,
            Duration timeout)
            throws IOException, InterruptedException {
        if (!"https".equals(uri.getScheme())) {
            throw new IOException("'" + uri + "' is not an https URL");
        }
        var request = proxies.request(uri);
        if (!accessToken.isEmpty()) {
            request.header("Authorization", "Bearer " + accessToken);
        }
        var response = BoundedHttpCall.send(client, request.build(), MAX_DOCUMENT_BYTES, timeout);
        if (response.statusCode() != 200) {
            throw new IOException(uri + " returned status " + response.statusCode());
        }
        return response.body();
    }
}
