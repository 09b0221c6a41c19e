package dev.kaptan.network.proxy;

import dev.kaptan.client.cache.ObjectKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;


import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/** The rows "healthCheckNodePort" of {@code service-traffic.tsv}. */
class ServiceHealthServerTest {

    private static final ObjectKey SERVICE = new ObjectKey("default", "etp1");

    private final HttpClient client = HttpClient.newHttpClient();

    private HttpResponse<String> ask(int port) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/healthz")).build(),
                BodyHandlers.ofString());
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    @Test
    void balancersLearnWhetherThisHostHasEndpoints() throws Exception {
        int port = freePort();
        try (var checks = new ServiceHealthServer(_ -> true)) {
            checks.follow(SERVICE, port, 1);
            var healthy = ask(port);
            assertThat(healthy.statusCode()).isEqualTo(200);
            assertThat(healthy.headers().firstValue("Content-Type")).contains("application/json");
            assertThat(healthy.headers().firstValue("X-Load-Balancing-Endpoint-Weight"))
                    .contains("1");
            assertThat(healthy.body().replaceAll("\\s+", " "))
                    .isEqualTo(
                            "{ \"service\": { \"namespace\": \"default\", \"name\": \"etp1\" },"
                                    + " \"localEndpoints\": 1, \"serviceProxyHealthy\": true }");

            checks.follow(SERVICE, port, 0);
            assertThat(ask(port).statusCode()).isEqualTo(503);

            int other = freePort(); // only now: a port that is not in use may come twice
            checks.follow(SERVICE, other, 2);
            assertThat(ask(other).statusCode()).isEqualTo(200);
            assertThatThrownBy(() -> ask(port)).isInstanceOf(ConnectException.class);

            checks.follow(SERVICE, 0, 0);
            assertThatThrownBy(() -> ask(other)).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void aClosedAddressGetsNoResponse() throws Exception {
        int port = freePort();
        try (var checks = new ServiceHealthServer(local -> !local.isLoopbackAddress())) {
            checks.follow(SERVICE, port, 1);
            assertThatThrownBy(() -> ask(port)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aTakenPortHarmsNoOtherService() throws Exception {
        try (var taken = new ServerSocket(0);
                var checks = new ServiceHealthServer(_ -> true)) {
            checks.follow(SERVICE, taken.getLocalPort(), 1);
            int port = freePort();
            checks.follow(new ObjectKey("default", "other"), port, 1);
            assertThat(ask(port).statusCode()).isEqualTo(200);
        }
    }
}
