package dev.kaptan.gateway.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;

import dev.kaptan.api.engine.rest.componentstatus.ComponentHealthReader.ComponentCheckResult;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;

class ComponentHealthCheckerTest {

    private static HttpServer serverResponding(int code, String text) throws IOException {
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/healthz",
                exchange -> {
                    try (exchange) {
                        var body = text.getBytes();
                        exchange.sendResponseHeaders(code, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        server.start();
        return server;
    }

    private static URI healthUrl(int port) {
        return URI.create("http://127.0.0.1:" + port + "/healthz");
    }

    @Test
    void reportsHealthyUnhealthyAndUnreachableComponents() throws IOException {
        var well = serverResponding(200, "{\"status\":\"UP\"}");
        var ill = serverResponding(503, "no leader");
        var gone = serverResponding(200, "");
        gone.stop(0);
        try {
            var health =
                    new ComponentHealthChecker(
                            new LocalEndpoints(),
                            Map.of(
                                    "well", healthUrl(well.getAddress().getPort()),
                                    "ill", healthUrl(ill.getAddress().getPort()),
                                    "gone", healthUrl(gone.getAddress().getPort())));
            assertThat(health.read())
                    .contains(
                            new ComponentCheckResult("well", true, "ok"),
                            new ComponentCheckResult("ill", false, "no leader"))
                    .hasSize(3)
                    .anyMatch(each -> !each.healthy() && each.message().startsWith("Get \"http:"));
        } finally {
            well.stop(0);
            ill.stop(0);
        }
        assertThat(new ComponentHealthChecker(new LocalEndpoints(), Map.of()).read()).isEmpty();
    }
}
