package dev.kaptan.standalone.run.status;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

class ClusterDumpTest {

    private static final String PODS =
            """
            {"kind":"PodList","metadata":{"items":[1]},"items":[
             {"metadata":{"namespace":"a","name":"web"},"status":{"containerStatuses":[{"name":"c"}]}},
             {"metadata":{"namespace":"a","name":"lost"},"status":{"containerStatuses":[{"name":"c"}]}}],
             "apiVersion":"v1"}
            """;
    private static final Map<String, String> DOCUMENTS =
            Map.of(
                    "/apis",
                    "{}",
                    "/api/v1",
                    """
                    {"resources":[{"name":"services","verbs":["watch"]},{"name":"pods","verbs":["watch"]}]}
                    """,
                    "/api/v1/services",
                    "{\"items\":[]}",
                    "/api/v1/pods",
                    PODS);

    @TempDir Path data;
    @TempDir Path target;

    private Path log() {
        return target.resolve("pods/a/web/c.log");
    }

    @Test
    void writesALogWhileItArrivesAndGoesOnPastOneThatFails() throws IOException {
        var layout = new DataDirectoryLayout(data);
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        Files.writeString(
                layout.kubeconfig(),
                """
                clusters: [{name: c, cluster: {server: "http://127.0.0.1:%d"}}]
                users: [{name: c, user: {token: t}}]
                contexts: [{name: c, context: {cluster: c, user: c}}]
                current-context: c
                """
                        .formatted(server.getAddress().getPort()));
        Files.writeString(Files.createDirectories(layout.logs()).resolve("a.log"), "x#code=1 y\n");
        try {
            assertThat(ClusterDump.write(layout, target))
                    .singleElement()
                    .asString()
                    .contains("the log of a/lost/c", "400", "its node is gone");
        } finally {
            server.stop(0);
        }

        assertThat(log()).hasContent("first\nsecond\n");
        assertThat(Json.parse(Files.readAllBytes(target.resolve("objects/core/pods.json"))))
                .isEqualTo(Json.parse(PODS));
        assertThat(target.resolve("objects/core/services.json")).doesNotExist();
        assertThat(target.resolve("kaptan/a.log")).hasContent("x#code= y\n");
    }

    /** The log ends only once its start is on disk. */
    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().getPath();
            var body = exchange.getResponseBody();
            exchange.sendResponseHeaders(path.endsWith("/lost/log") ? 400 : 200, 0);
            if (path.endsWith("/web/log")) {
                body.write("first\n".getBytes(UTF_8));
                body.flush();
                Polling.await(Duration.ofSeconds(20)).until(() -> log().toFile().length() > 0);
                body.write("second\n".getBytes(UTF_8));
            } else {
                body.write(DOCUMENTS.getOrDefault(path, "its node is gone").getBytes(UTF_8));
            }
        }
    }
}
