package dev.kaptan.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.api.engine.webhook.WebhookCallException;
import dev.kaptan.api.engine.webhook.WebhookCaller.WebhookEndpoint;
import dev.kaptan.api.engine.webhook.WebhookClient;
import dev.kaptan.gateway.FakeHttpProxy;
import dev.kaptan.gateway.TestPki;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Tests calls to a real HTTPS webhook server. */
class WebhookClientTest {

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final String NAME = "hook.default.svc";

    @TempDir private Path folder;
    private final WebhookClient client = new WebhookClient();
    private final CountDownLatch finished = new CountDownLatch(1);
    private TestPki authority;
    private HttpsServer server;

    @BeforeEach
    void start() throws IOException {
        authority = TestPki.in(folder, "hooks");
        server = authority.httpsServer("hook", NAME);
        server.createContext(
                "/echo",
                exchange -> {
                    byte[] body = exchange.getRequestBody().readAllBytes();
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.createContext(
                "/broken",
                exchange -> {
                    exchange.sendResponseHeaders(500, 4);
                    exchange.getResponseBody().write("boom".getBytes(UTF_8));
                    exchange.close();
                });
        server.createContext(
                "/silent",
                exchange -> {
                    awaitEnd();
                    exchange.close();
                });
        server.createContext(
                "/trickling",
                exchange -> {
                    exchange.sendResponseHeaders(200, 2);
                    exchange.getResponseBody().write('{');
                    exchange.getResponseBody().flush();
                    awaitEnd();
                    exchange.close();
                });
        server.start();
    }

    private void awaitEnd() {
        try {
            finished.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @AfterEach
    void stop() {
        finished.countDown();
        client.close();
        server.stop(0);
    }

    private WebhookEndpoint endpoint(String path, String name, String authorities) {
        return new WebhookEndpoint(
                URI.create("https://127.0.0.1:" + server.getAddress().getPort() + path),
                name,
                authorities,
                "https://" + name + path);
    }

    private String authorities() throws IOException {
        return Files.readString(authority.authorityFile());
    }

    private void assertFails(WebhookEndpoint endpoint, Duration timeout, String text) {
        assertThatThrownBy(() -> client.post(endpoint, new byte[] {'1'}, timeout))
                .isInstanceOf(WebhookCallException.class)
                .hasMessageContaining(text);
    }

    @Test
    void reachesAServiceByTheNameInItsCertificate() throws Exception {
        var endpoint = endpoint("/echo", NAME, authorities());
        assertThat(client.post(endpoint, "{}".getBytes(UTF_8), LONG)).asString().isEqualTo("{}");
        assertFails(
                endpoint("/echo", "other.default.svc", authorities()),
                LONG,
                "x509: certificate is valid for 127.0.0.1, hook.default.svc, not"
                        + " other.default.svc");
    }

    /**
     * The certificate has only a Service's name, so the last two calls fail hostname verification.
     */
    @Test
    void usesTheCorporateProxyOnlyForWebhooksOutsideTheCluster() throws Exception {
        int port = server.getAddress().getPort();
        try (var proxy = new FakeHttpProxy(port);
                var client = new WebhookClient(proxy.proxies())) {
            assertThat(client.post(endpoint("/echo", NAME, authorities()), new byte[] {'1'}, LONG))
                    .asString()
                    .isEqualTo("1");
            assertThat(proxy.connections).isEmpty();

            var outside = URI.create("https://hook.example.test/echo");
            var endpoint =
                    new WebhookEndpoint(outside, outside.getHost(), authorities(), "" + outside);
            assertThatThrownBy(() -> client.post(endpoint, new byte[] {'1'}, LONG))
                    .hasMessageContaining("not hook.example.test");
            assertThat(proxy.connections).contains("hook.example.test:443");

            var review =
                    KubeconfigWebhookClient.read(
                            kubeconfig("review.example.test"), proxy.proxies());
            assertThatThrownBy(() -> review.post(new byte[] {'1'}, LONG))
                    .isInstanceOf(IOException.class);
            assertThat(proxy.connections).contains("review.example.test:443");
        }
    }

    private Path kubeconfig(String server) throws IOException {
        return Files.writeString(
                folder.resolve("kubeconfig"),
                """
                current-context: a
                contexts: [{name: a, context: {cluster: a, user: a}}]
                clusters: [{name: a, cluster: {server: "https://%s", certificate-authority: %s}}]
                users: [{name: a, user: {}}]
                """
                        .formatted(server, authority.authorityFile()));
    }

    /** This happens when a webhook restarts. */
    @Test
    void retriesOnceIfAKeepAliveConnectionIsClosed() throws Exception {
        var tls = server.getHttpsConfigurator().getSSLContext().getServerSocketFactory();
        try (var socket = tls.createServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> respondOncePerConnection(socket));
            var uri = URI.create("https://127.0.0.1:" + socket.getLocalPort() + "/");
            var endpoint = new WebhookEndpoint(uri, NAME, authorities(), "https://" + NAME + "/");
            for (int i = 0; i < 30; i++) {
                assertThat(client.post(endpoint, "{}".getBytes(UTF_8), LONG))
                        .asString()
                        .isEqualTo("{}");
            }
        }
    }

    /** Closes each connection when its second request starts. */
    private static void respondOncePerConnection(ServerSocket socket) {
        while (!socket.isClosed()) {
            try (var connection = socket.accept()) {
                var in = connection.getInputStream();
                var request = new StringBuilder();
                for (int read = in.read(); read >= 0; read = in.read()) {
                    request.append((char) read);
                    if (request.toString().endsWith("\r\n\r\n{}")) {
                        connection
                                .getOutputStream()
                                .write(
                                        "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}"
                                                .getBytes(UTF_8));
                        int next = in.read();
                        break;
                    }
                }
            } catch (IOException closed) {
                // closed by the test or by the client
            }
        }
    }

    @Test
    void trustsOnlyTheGivenCas() throws Exception {
        String others = Files.readString(TestPki.in(folder, "others").authorityFile());
        assertFails(
                endpoint("/echo", NAME, others), LONG, "Post \"https://hook.default.svc/echo\": ");
        assertFails(endpoint("/echo", NAME, ""), LONG, "Post \"https://hook.default.svc/echo\": ");
        assertFails(endpoint("/echo", NAME, "nonsense"), LONG, "certificate");
    }

    @Test
    void reportsWhyThereIsNoResponse() throws Exception {
        assertFails(
                endpoint("/broken", NAME, authorities()),
                LONG,
                "an error on the server (\"boom\")");
        assertFails(endpoint("/none", NAME, authorities()), LONG, "could not find the requested");
        assertFails(
                endpoint("/silent", NAME, authorities()),
                Duration.ofMillis(200),
                "context deadline exceeded");
    }

    @Test
    void timesOutAResponseThatStallsMidway() throws Exception {
        assertFails(
                endpoint("/trickling", NAME, authorities()),
                Duration.ofMillis(500),
                "Post \"https://hook.default.svc/trickling\": context deadline exceeded");
    }
}
