package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.testing.FreePort;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;

/** The rows "healthCheckNodePort" of {@code service-traffic.tsv}. */
class ServiceHealthServerTest {

    private static final ObjectKey SERVICE = new ObjectKey("default", "etp1");

    private final HttpClient client = HttpClient.newHttpClient();

    private HttpResponse<String> get(int port) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/healthz")).build(),
                BodyHandlers.ofString());
    }

    @Test
    void reportsWhetherThisHostHasEndpoints() throws Exception {
        int port = FreePort.any();
        try (var checks = new ServiceHealthServer(List.of("127.0.0.1"))) {
            checks.update(SERVICE, port, 1);
            var healthy = get(port);
            assertThat(healthy.statusCode()).isEqualTo(200);
            assertThat(healthy.headers().firstValue("Content-Type")).contains("application/json");
            assertThat(healthy.headers().firstValue("X-Load-Balancing-Endpoint-Weight"))
                    .contains("1");
            assertThat(healthy.body().replaceAll("\\s+", " "))
                    .isEqualTo(
                            "{ \"service\": { \"namespace\": \"default\", \"name\": \"etp1\" },"
                                    + " \"localEndpoints\": 1, \"serviceProxyHealthy\": true }");

            checks.update(SERVICE, port, 0);
            assertThat(get(port).statusCode()).isEqualTo(503);

            int other = FreePort.any();
            checks.update(SERVICE, other, 2);
            assertThat(get(other).statusCode()).isEqualTo(200);
            assertThatThrownBy(() -> get(port)).isInstanceOf(ConnectException.class);

            checks.update(SERVICE, 0, 0);
            assertThatThrownBy(() -> get(other)).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void listensOnlyOnItsAddresses() throws Exception {
        int port = FreePort.any();
        try (var checks = new ServiceHealthServer(List.of("127.0.0.2"))) {
            checks.update(SERVICE, port, 1);

            assertThatThrownBy(() -> get(port)).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void aPortInUseDoesNotAffectOtherServices() throws Exception {
        try (var taken = new ServerSocket(0);
                var checks = new ServiceHealthServer(List.of("127.0.0.1"))) {
            checks.update(SERVICE, taken.getLocalPort(), 1);
            int port = FreePort.any();
            checks.update(new ObjectKey("default", "other"), port, 1);
            assertThat(get(port).statusCode()).isEqualTo(200);
        }
    }
}
