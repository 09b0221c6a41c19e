package dev.kaptan.gateway.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.gateway.FakeHttpProxy;
import dev.kaptan.gateway.TestPki;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

class OidcProviderClientTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The provider's name cannot be resolved from inside the corporate network. */
    @Test
    void reachesAProviderThroughACorporateProxy(@TempDir Path folder) throws Exception {
        var authority = TestPki.in(folder, "login");
        var server = authority.httpsServer("login", "login.example.test");
        server.createContext(
                "/keys",
                exchange -> {
                    exchange.sendResponseHeaders(200, 2);
                    exchange.getResponseBody().write("{}".getBytes(UTF_8));
                    exchange.close();
                });
        server.start();
        try (var proxy = new FakeHttpProxy(server.getAddress().getPort())) {
            var documents =
                    OidcProviderClient.of(
                            Files.readString(authority.authorityFile()), proxy.proxies(), TIMEOUT);
            assertThat(documents.get(URI.create("https://login.example.test/keys")))
                    .asString()
                    .isEqualTo("{}");
            assertThat(proxy.connections).containsOnly("login.example.test:443");
        } finally {
            server.stop(0);
        }
    }

    /** A stalled response would block all other key fetches. */
    @Test
    @Timeout(300)
    void timesOutAResponseThatStallsMidway(@TempDir Path folder) throws Exception {
        var authority = TestPki.in(folder, "login");
        var server = authority.httpsServer("login", "localhost");
        var over = new CountDownLatch(1);
        server.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(200, 2);
                    exchange.getResponseBody().write('{');
                    exchange.getResponseBody().flush();
                    try {
                        over.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    exchange.close();
                });
        server.start();
        try {
            var uri = URI.create("https://127.0.0.1:" + server.getAddress().getPort() + "/keys");
            var documents =
                    OidcProviderClient.of(
                            Files.readString(authority.authorityFile()),
                            EnvironmentProxySelector.NONE,
                            Duration.ofSeconds(2));
            assertThatThrownBy(() -> documents.get(uri)).isInstanceOf(HttpTimeoutException.class);
        } finally {
            over.countDown();
            server.stop(0);
        }
    }
}
