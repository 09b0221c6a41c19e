package dev.kaptan.gateway;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;

/**
 * A client that fails over to the next gateway if one refuses the connection, as client libraries
 * and load balancers do. It never resends a request.
 */
final class FailoverClient {

    private final List<TestGateway> gateways;
    private final List<HttpClient> clients;
    private int current;

    FailoverClient(List<TestGateway> gateways, Version version) {
        this.gateways = gateways;
        this.clients =
                gateways.stream()
                        .map(each ->
                                HttpClient.newBuilder()
                                        .sslContext(
                                                each.tls(
                                                        each.pki.client(
                                                                "CN=admin,O=system:masters")))
                                        .version(version)
                                        .build())
                        .toList();
    }

    <T> HttpResponse<T> send(
            String method, String path, String body, HttpResponse.BodyHandler<T> handler)
            throws IOException, InterruptedException {
        while (true) {
            var request =
                    HttpRequest.newBuilder(gateways.get(current).uri(path))
                            .method(method, BodyPublishers.ofString(body))
                            .header("Content-Type", "application/json")
                            .build();
            try {
                return clients.get(current).send(request, handler);
            } catch (ConnectException rejected) {
                if (++current == gateways.size()) {
                    throw rejected;
                }
            }
        }
    }
}
