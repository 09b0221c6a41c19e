package dev.kaptan.client.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpServer;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

@Timeout(60)
class KubernetesClientFactoryTest {
    /** The Authorization header of each request, "" for none. */
    private final List<String> authHeaders = new CopyOnWriteArrayList<>();

    @TempDir private Path directory;
    private HttpServer server;

    @BeforeEach
    void startRejectingServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    authHeaders.add(
                            Objects.requireNonNullElse(
                                    exchange.getRequestHeaders().getFirst("Authorization"), ""));
                    exchange.sendResponseHeaders(HttpURLConnection.HTTP_UNAUTHORIZED, -1);
                    exchange.close();
                });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    /** Controllers use such a second connection to authenticate as their own ServiceAccounts. */
    @Test
    void requestsOfASecondConnectionAreCountedWithThoseOfTheFirst() {
        var registry = new SimpleMeterRegistry();
        var address = "http://127.0.0.1:" + server.getAddress().getPort();
        var server = new Credentials.Explicit(address, null, null, null, "first");
        try (var first =
                        KubernetesClientFactory.open(
                                server, "test", new RestClientMetrics(registry));
                var second =
                        KubernetesClientFactory.withoutCredentials(first, new Interceptor() {})) {
            assertThatExceptionOfType(KubernetesClientException.class)
                    .isThrownBy(() -> second.namespaces().list());
        }
        assertThat(authHeaders).containsExactly("");
        assertThat(registry.get("rest.client.requests").counter().count()).isEqualTo(1);
    }

    /**
     * Otherwise fabric8 would read and parse the kubeconfig for every request to look for a token.
     */
    @Test
    void aClientWithACertificateDoesNotRereadTheKubeconfig() throws Exception {
        var file = kubeconfig(certificate(), null);
        try (var client = KubernetesClientFactory.open(new Credentials.Kubeconfig(file), "test")) {
            kubeconfig(certificate(), "added-later");
            sendRequest(client);
        }
        assertThat(authHeaders).containsExactly("");
    }

    @Test
    void picksUpATokenThatWasReplacedInTheFile() throws Exception {
        var file = kubeconfig("", "old");
        try (var client = KubernetesClientFactory.open(new Credentials.Kubeconfig(file), "test")) {
            kubeconfig("", "new");
            sendRequest(client);
        }
        assertThat(authHeaders).startsWith("Bearer old");
    }

    @Test
    void readsAKubeconfigAsFabric8Does() throws Exception {
        Files.copy(file("/connect/client.crt"), directory.resolve("client.crt"));
        Files.copy(file("/connect/client.key"), directory.resolve("client.key"));
        var file = kubeconfig("client-certificate: client.crt, client-key: client.key", null);

        var config = ClientConfigReader.read(new Credentials.Kubeconfig(file));

        assertThat(config.getClientCertFile())
                .isEqualTo(directory.resolve("client.crt").toString());
        assertThat(config.getCurrentContext())
                .isEqualTo(Config.fromKubeconfig(file.toFile()).getCurrentContext());
    }

    private static void sendRequest(KubernetesClient client) {
        assertThatExceptionOfType(KubernetesClientException.class)
                .isThrownBy(() -> client.namespaces().withName("any").get());
    }

    private Path kubeconfig(String certificate, @Nullable String token) throws IOException {
        var text =
                """
                apiVersion: v1
                kind: Config
                current-context: c
                clusters: [{name: c, cluster: {server: "http://127.0.0.1:%d"}}]
                contexts: [{name: c, context: {cluster: c, user: u}}]
                users: [{name: u, user: {%s%s}}]
                """
                        .formatted(
                                server.getAddress().getPort(),
                                certificate,
                                token == null ? "" : "token: " + token);
        return Files.writeString(directory.resolve("kubeconfig"), text);
    }

    private static String certificate() throws URISyntaxException {
        return "client-certificate: \"%s\", client-key: \"%s\", "
                .formatted(file("/connect/client.crt"), file("/connect/client.key"));
    }

    private static Path file(String name) throws URISyntaxException {
        return Path.of(
                Objects.requireNonNull(KubernetesClientFactoryTest.class.getResource(name))
                        .toURI());
    }
}
