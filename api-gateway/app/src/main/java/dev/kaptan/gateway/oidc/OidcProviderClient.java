package dev.kaptan.gateway.oidc;

import dev.kaptan.gateway.tls.TlsContexts;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.ProxyEnvironment;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Reads public documents of a provider over HTTPS, bounded in time and size. */
final class OidcProviderClient {

    private static final Duration CONNECT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final long LONGEST_DOCUMENT = 1 << 20;

    private OidcProviderClient() {}

    static JwksCache.DocumentFetcher of(String authorities) {
        return of(authorities, ProxyEnvironment.OF_PROCESS);
    }

    static JwksCache.DocumentFetcher of(String authorities, ProxyEnvironment proxies) {
        HttpClient client =
                HttpClient.newBuilder()
                        .connectTimeout(CONNECT)
                        .proxy(proxies)
                        .sslContext(TlsContexts.trusting(authorities, UnaryOperator.identity()))
                        .build();
        return uri -> get(client, proxies, uri);
    }

    private static byte[] get(HttpClient client, ProxyEnvironment proxies, URI uri)
            throws IOException, InterruptedException {
        if (!"https".equals(uri.getScheme())) {
            throw new IOException("'" + uri + "' is no https URL");
        }
        var request = proxies.request(uri).build();
        var answer = BoundedHttpCall.send(client, request, LONGEST_DOCUMENT, TIMEOUT);
        if (answer.statusCode() != 200) {
            throw new IOException(uri + " answers " + answer.statusCode());
        }
        return answer.body();
    }
}
