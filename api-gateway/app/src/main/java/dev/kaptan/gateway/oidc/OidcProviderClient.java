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

/** Fetches an OIDC provider's public documents over HTTPS, with time and size limits. */
final class OidcProviderClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final long MAX_DOCUMENT_BYTES = 1 << 20;

    private OidcProviderClient() {}

    static JwksSource.DocumentFetcher of(String authorities) {
        return of(authorities, EnvironmentProxySelector.FROM_PROCESS_ENV);
    }

    static JwksSource.DocumentFetcher of(String authorities, EnvironmentProxySelector proxies) {
        HttpClient client =
                ReconnectingHttpClient.forCalls()
                        .connectTimeout(CONNECT_TIMEOUT)
                        .proxy(proxies)
                        .sslContext(PemFiles.trusting(authorities, UnaryOperator.identity()))
                        .build();
        return uri -> get(client, proxies, uri);
    }

    private static byte[] get(HttpClient client, EnvironmentProxySelector proxies, URI uri)
            throws IOException, InterruptedException {
        if (!"https".equals(uri.getScheme())) {
            throw new IOException("'" + uri + "' is not an https URL");
        }
        var request = proxies.request(uri).build();
        var response = BoundedHttpCall.send(client, request, MAX_DOCUMENT_BYTES, TIMEOUT);
        if (response.statusCode() != 200) {
            throw new IOException(uri + " returned status " + response.statusCode());
        }
        return response.body();
    }
}
