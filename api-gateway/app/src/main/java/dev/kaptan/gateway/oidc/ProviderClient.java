package dev.kaptan.gateway.oidc;

import dev.kaptan.gateway.tls.TlsContexts;
import dev.kaptan.service.call.BoundedCall;
import dev.kaptan.service.call.CompanyProxies;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Reads public documents of a provider over HTTPS, bounded in time and size. */
final class ProviderClient {

    private static final Duration CONNECT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final long LONGEST_DOCUMENT = 1 << 20;

    private ProviderClient() {}

    static IssuerKeys.Documents of(String authorities) {
        return of(authorities, CompanyProxies.OF_PROCESS);
    }

    static IssuerKeys.Documents of(String authorities, CompanyProxies proxies) {
        HttpClient client =
                HttpClient.newBuilder()
                        .connectTimeout(CONNECT)
                        .proxy(proxies)
                        .sslContext(TlsContexts.trusting(authorities, UnaryOperator.identity()))
                        .build();
        return uri -> get(client, proxies, uri);
    }

    private static byte[] get(HttpClient client, CompanyProxies proxies, URI uri)
            throws IOException, InterruptedException {
        if (!"https".equals(uri.getScheme())) {
            throw new IOException("'" + uri + "' is no https URL");
        }
        var request = proxies.request(uri).build();
        var answer = BoundedCall.send(client, request, LONGEST_DOCUMENT, TIMEOUT);
        if (answer.statusCode() != 200) {
            throw new IOException(uri + " answers " + answer.statusCode());
        }
        return answer.body();
    }
}
