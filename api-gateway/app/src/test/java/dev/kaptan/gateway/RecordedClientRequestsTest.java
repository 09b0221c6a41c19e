package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Tests that the requests of current clients in 187 everyday operations get upstream's status code
 * and a response of the same shape. Each distinct request is sent once, against objects in the
 * required state.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecordedClientRequestsTest {

    private TestGateway gateway;
    private RecordedRequestReplayer requests;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        gateway = TestGateway.start(folder, ApiServer::start);
        requests = new RecordedRequestReplayer(gateway);
    }

    @AfterAll
    void stop() {
        gateway.close();
    }

    @TestFactory
    Stream<DynamicTest> respondsLikeUpstream() throws IOException {
        return distinct().entrySet().stream()
                .map(row -> DynamicTest.dynamicTest(row.getKey(), () -> check(row.getValue())));
    }

    private Map<String, JsonNode> distinct() throws IOException {
        try (var in = getClass().getResourceAsStream("/upstream/client-requests.json")) {
            var rows = new LinkedHashMap<String, JsonNode>();
            Json.parse(Objects.requireNonNull(in).readAllBytes())
                    .valueStream()
                    .filter(JsonNode::isObject)
                    .flatMap(JsonNode::valueStream)
                    .flatMap(JsonNode::valueStream)
                    .filter(row -> !isExcluded(row))
                    .forEach(row -> rows.putIfAbsent(title(row), row));
            return rows;
        }
    }

    /**
     * Excludes node streams and upgrades, which have their own tests, a user without list
     * permission, and {@code If-Modified-Since}, for which we use ETags.
     */
    private static boolean isExcluded(JsonNode row) {
        String path = row.path("path").asString();
        return row.has("Upgrade")
                || path.matches(".*/(log|exec|attach|portforward)")
                || row.path("codes").path(0).asInt() == 403
                || row.path("conditional").asString("").equals("If-Modified-Since");
    }

    private static String title(JsonNode row) {
        return "%s %s?%s %s %s %s %s"
                .formatted(
                        row.path("method").asString(),
                        row.path("path").asString(),
                        row.path("query").asString(""),
                        row.path("Content-Type").asString(""),
                        row.path("conditional").asString(""),
                        row.path("codes"),
                        row.path("body").asString(""));
    }

    private void check(JsonNode row) throws Exception {
        int code = RecordedRequestReplayer.code(row);
        var response = requests.send(row);
        assertThat(response.code()).as(response.body()).isEqualTo(code);
        String type = row.path("answerType").asString("").replaceFirst(";.*", "");
        if (type.equals("application/json") && !response.body().isEmpty()) {
            assertThat(response.contentType()).startsWith(type);
            var kind = Json.parse(response.body().getBytes(StandardCharsets.UTF_8)).path("kind");
            assertThat(kind.asString("")).matches(shape(row, code));
        }
    }

    private static String shape(JsonNode row, int code) {
        String path = row.path("path").asString();
        if (code >= 400) {
            return "Status";
        }
        if (row.path("Accept").asString("").contains("as=Table")) {
            return "Table";
        }
        boolean list =
                row.path("method").asString().matches("GET|DELETE")
                        && path.startsWith("/api")
                        && !path.contains("{name}");
        return list ? "API.*|.*List" : "|[A-Z].*(?<!List)";
    }
}
