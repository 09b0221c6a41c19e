package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;
import static dev.kaptan.api.engine.TestServer.code;
import static dev.kaptan.api.engine.TestServer.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * Compares lists by resourceVersion, limit, continue token and selector with upstream. ConfigMaps
 * replace the recorded kind.
 */
class UpstreamListTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final TestServer cluster = new TestServer();

    @BeforeEach
    void createConfigMaps() {
        for (int i = 0; i < 6; i++) {
            cluster.post(
                    MAPS,
                    "{\"metadata\":{\"name\":\"p%d\",\"labels\":{\"k\":\"v%d\"}}}"
                            .formatted(i, i % 2));
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @TestFactory
    List<DynamicTest> listsAsUpstream() throws IOException {
        try (var in = getClass().getResourceAsStream("/upstream/list-watch.json")) {
            return Json.parse(Objects.requireNonNull(in).readAllBytes())
                    .path("cases")
                    .valueStream()
                    .takeWhile(row -> !row.path("request").asString().contains("watch=true"))
                    .filter(row -> applies(row.path("request").asString()))
                    .map(row ->
                            DynamicTest.dynamicTest(
                                    row.path("request").asString(),
                                    () ->
                                            assertThat(response(row.path("request").asString()))
                                                    .isEqualTo(expected(row))))
                    .toList();
        }
    }

    /**
     * Excludes fields specific to the recorded kind, single objects and pages after the second
     * (recorded in another form), two rows with two errors of which we report one, and Go's message
     * for a non-text token.
     */
    private static boolean applies(String request) {
        return request.matches("GET plains(\\?.*)?")
                && !request.matches(".*fieldSelector=(spec|metadata.(labels|uid)).*")
                && !request.matches(".*(continue=xyz|=OLD|Match=Other|Match=NotOlderThan)")
                && !request.equals("GET plains?limit=2&continue=TOKEN");
    }

    private static String expected(JsonNode row) {
        JsonNode response = row.path("answer");
        int code = row.path("code").asInt();
        return code == 200
                ? response.path("items")
                        + (response.path("continue").asBoolean() ? " and more " : " ")
                        + response.path("remainingItemCount").asInt(0)
                : code + " " + withoutCurrent(response.path("message").asString());
    }

    private static String withoutCurrent(String message) {
        return message.replaceFirst("current: .*", "current");
    }

    private String response(String request) {
        ObjectNode first = cluster.get(MAPS + "?limit=2");
        String path =
                request.replace("GET plains", MAPS)
                        .replace("TOKEN", Json.text(first, "metadata", "continue"))
                        .replace("=RV", "=" + Json.text(first, "metadata", "resourceVersion"));
        try {
            var response = cluster.send(call("GET", path, ""));
            ObjectNode list = tree(response);
            if (code(response) != 200) {
                return code(response) + " " + Json.text(list, "message");
            }
            var names = Json.array();
            list.path("items").forEach(item -> names.add(Json.text(item, "metadata", "name")));
            JsonNode meta = list.path("metadata");
            return names
                    + (meta.path("continue").asString("").isEmpty() ? " " : " and more ")
                    + meta.path("remainingItemCount").asInt(0);
        } catch (ApiException rejected) {
            return rejected.code() + " " + withoutCurrent(String.valueOf(rejected.getMessage()));
        }
    }
}
