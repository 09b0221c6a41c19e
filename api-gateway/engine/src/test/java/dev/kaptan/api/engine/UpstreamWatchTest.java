package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Compares watches with upstream. ConfigMaps replace the recorded kind, and {@code data.n} replaces
 * its spec.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpstreamWatchTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private static final Map<String, String> EXCLUDED =
            Map.of(
                    "a compacted resourceVersion", "a new store has compacted nothing: WatchTest",
                    "a bad resourceVersion", "a 500 there; ours is the 400 that lists get");

    /** The changes made to an object during the watch, by row title. */
    private static final Map<String, List<String>> CHANGES =
            Map.of(
                    "label selector: change, leave, change outside, come back, delete",
                    List.of(
                            "{\"data\":{\"n\":\"2\"}}",
                            "{\"metadata\":{\"labels\":{\"k\":\"out\"}}}",
                            "{\"data\":{\"n\":\"4\"}}",
                            "{\"metadata\":{\"labels\":{\"k\":\"in\"}},\"data\":{\"n\":\"5\"}}",
                            "DELETE"),
                    "field selector metadata.name: change, finalizer, delete, finalizer off",
                    List.of(
                            "{\"data\":{\"n\":\"2\"}}",
                            "{\"metadata\":{\"finalizers\":[\"a.example.com/b\"]}}",
                            "DELETE",
                            "{\"metadata\":{\"finalizers\":null}}"),
                    "no-op patch",
                    List.of("{\"data\":{\"n\":\"1\"}}"));

    private final TestServer cluster = new TestServer();

    @BeforeAll
    void createConfigMaps() {
        for (String name : List.of("p0", "p1", "p2a", "p4", "p5")) {
            create(name, name.replaceAll("\\D", ""));
        }
    }

    private String create(String name, String n) {
        return Json.text(
                cluster.post(
                        MAPS,
                        "{\"metadata\":{\"name\":\"%s\",\"labels\":{\"k\":\"in\"}},\"data\":{\"n\":\"%s\"}}"
                                .formatted(name, n)),
                "metadata",
                "resourceVersion");
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    @TestFactory
    List<DynamicTest> watchesAsUpstream() throws IOException {
        try (var in = getClass().getResourceAsStream("/upstream/list-watch.json")) {
            return Json.parse(Objects.requireNonNull(in).readAllBytes())
                    .path("cases")
                    .valueStream()
                    .filter(row -> row.path("request").asString().endsWith(" watch=true"))
                    .filter(row -> !EXCLUDED.containsKey(row.path("title").asString()))
                    .map(row ->
                            DynamicTest.dynamicTest(row.path("title").asString(), () -> check(row)))
                    .toList();
        }
    }

    private void check(JsonNode row) throws Exception {
        List<String> changes = CHANGES.getOrDefault(row.path("title").asString(), List.of());
        String name = watched(row);
        String from = changes.isEmpty() ? "1" : create(name, "1");
        String path =
                row.path("request")
                        .asString()
                        .replace("GET plains", MAPS)
                        .replace(" watch=true", "")
                        .replace("RV", from)
                        .replace("k=in", "k%3Din")
                        .replace("metadata.name=", "metadata.name%3D");
        path += (path.contains("?") ? "&" : "?") + "watch=true";
        try (var watch = new BackgroundWatch(cluster, path, "application/json")) {
            assertThat(row.path("code").asInt()).isEqualTo(200);
            changes.forEach(change -> change(name, change));
            for (JsonNode event : row.path("answer")) {
                assertThat(shown(watch.next())).isEqualTo(expected(event));
            }
            assertThat(watch.isQuiet()).as("no further events").isTrue();
        } catch (ApiException rejected) {
            assertThat(rejected.code() + " " + rejected.getMessage())
                    .isEqualTo(
                            row.path("code").asInt()
                                    + " "
                                    + row.path("answer").path("message").asString());
        }
        if (name.equals("w3")) {
            cluster.delete(MAPS + "/w3");
        }
    }

    private static String watched(JsonNode row) {
        String request = row.path("request").asString();
        return request.contains("=w3") ? "w3" : request.contains("=w2") ? "w2" : "w1";
    }

    private void change(String name, String change) {
        if (change.equals("DELETE")) {
            cluster.delete(MAPS + "/" + name);
        } else {
            cluster.merge(MAPS + "/" + name, change);
        }
    }

    private static String shown(ObjectNode frame) {
        JsonNode object = frame.path("object");
        return Json.text(frame, "type")
                + " "
                + Json.text(object, "metadata", "name")
                + " "
                + Json.text(object, "data", "n")
                + (object.toString().contains("initial-events-end") ? "end" : "");
    }

    private static String expected(JsonNode event) {
        JsonNode n = event.path("spec").path("n");
        String name = event.path("name").asString("");
        return event.path("type").asString()
                + " "
                + name
                + " "
                + (n.isMissingNode() && name.equals("p2a") ? "2" : n.asString(""))
                + (event.path("annotations").has("k8s.io/initial-events-end") ? "end" : "");
    }
}
