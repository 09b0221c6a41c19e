package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Compares unusual server-side apply requests with upstream's recorded responses. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpstreamApplyRequestsTest {

    private static final Path TRUTH = Path.of("../../libraries/api-model/src/test/resources/truth");
    private static final String THINGS = "/apis/t.example.com/v1/namespaces/default/things/";

    /** The cases in which only the status code matches upstream. */
    private static final Map<String, String> DIFFERENT_MESSAGES =
            Map.of("invalid YAML", "the words are those of the YAML reader");

    private static final Map<String, String> EXCLUDED =
            Map.of("stale resourceVersion", "the conflict with the object's owner is told first");

    private final TestServer cluster = new TestServer();

    private static JsonNode read(String file) throws IOException {
        return Json.parse(Files.readAllBytes(TRUTH.resolve(file)));
    }

    @BeforeAll
    void createCrd() throws IOException {
        ObjectNode definition =
                Json.parseObject(
                        """
                        {"metadata": {"name": "things.t.example.com"},
                         "spec": {"group": "t.example.com", "scope": "Namespaced",
                          "names": {"plural": "things", "kind": "Thing"},
                          "versions": [{"name": "v1", "served": true, "storage": true, "schema": {}}]}}
                        """
                                .getBytes(StandardCharsets.UTF_8));
        Json.ensureObject(Json.objectsAt(definition, "spec", "versions").getFirst(), "schema")
                .set("openAPIV3Schema", read("apply-cases-schema.json").path("schema"));
        new TestCrds(cluster).serve(definition);
        cluster.post(
                THINGS.substring(0, THINGS.length() - 1),
                """
                {"apiVersion": "t.example.com/v1", "kind": "Thing", "metadata": {"name": "c1"},
                 "spec": {"f": 2}}
                """);
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> matchesUpstream() throws IOException {
        return read("apply-cases.json")
                .path("cases")
                .valueStream()
                .filter(each -> each.path("steps").path(0).path("request").has("method"))
                .filter(each -> !EXCLUDED.containsKey(each.path("title").asString()))
                .map(each ->
                        DynamicTest.dynamicTest(
                                each.path("title").asString(),
                                () ->
                                        check(
                                                each.path("title").asString(),
                                                each.path("steps").path(0))));
    }

    private void check(String title, JsonNode step) {
        JsonNode request = step.path("request");
        JsonNode body = request.path("body");
        var sent =
                call(
                                request.path("method").asString(),
                                THINGS + request.path("path").asString(),
                                body.isString() ? body.asString() : body.toString())
                        .typed(request.path("contentType").asString());
        JsonNode expected = step.path("response");
        try {
            var response = (ApiResponse.Document) cluster.send(sent);
            assertThat(response.code()).isEqualTo(step.path("code").asInt());
            assertThat(TestServer.tree(response).path("spec").toString())
                    .isEqualTo(expected.path("spec").isNull() ? "" : shown(response, expected));
        } catch (ApiException e) {
            assertThat(e.code()).isEqualTo(step.path("code").asInt());
            if (!DIFFERENT_MESSAGES.containsKey(title)) {
                assertThat(e).hasMessage(expected.path("message").asString());
            }
        }
    }

    /** Ignores the order of fields. */
    private static String shown(ApiResponse.Document response, JsonNode expected) {
        JsonNode spec = TestServer.tree(response).path("spec");
        assertThat(spec).isEqualTo(expected.path("spec"));
        return spec.toString();
    }
}
