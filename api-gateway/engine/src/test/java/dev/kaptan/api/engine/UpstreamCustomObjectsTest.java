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
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Replays recorded upstream custom resource creations through the whole engine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpstreamCustomObjectsTest {

    private static final Path TRUTH = Path.of("../../libraries/api-model/src/test/resources/truth");
    private static final String CHECKS = "/apis/t.example.com/v1/namespaces/default/checks";

    private final TestServer cluster = new TestServer();

    private static JsonNode read(String file) {
        try {
            return Json.parse(Files.readAllBytes(TRUTH.resolve(file)));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @BeforeAll
    void createCrd() {
        ObjectNode definition =
                Json.parseObject(
                        """
                        {"metadata": {"name": "checks.t.example.com"},
                         "spec": {"group": "t.example.com", "scope": "Namespaced",
                          "names": {"plural": "checks", "kind": "Check"},
                          "versions": [{"name": "v1", "served": true, "storage": true, "schema": {}}]}}
                        """
                                .getBytes(java.nio.charset.StandardCharsets.UTF_8));
        Json.ensureObject(Json.objectsAt(definition, "spec", "versions").getFirst(), "schema")
                .set("openAPIV3Schema", read("crd-validation-schema.json").path("schema"));
        new TestCrds(cluster).serve(definition);
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> matchesUpstream() {
        return read("crd-validation.json")
                .path("cases")
                .valueStream()
                .map(row -> DynamicTest.dynamicTest(title(row), () -> check(row)));
    }

    private static String title(JsonNode row) {
        return row.path("contentType").asString()
                + row.path("query").asString()
                + " "
                + (row.path("text").isString() ? row.path("text").asString() : row.path("spec"));
    }

    private void check(JsonNode row) {
        boolean yaml = row.path("contentType").asString().contains("yaml");
        String spec =
                row.path("text").isString()
                        ? row.path("text").asString()
                        : row.path("spec").toString();
        String body =
                yaml
                        ? "apiVersion: t.example.com/v1\n"
                                + "kind: Check\n"
                                + "metadata: {generateName: x-}\n"
                                + "spec: "
                                + spec
                        : "{\"apiVersion\":\"t.example.com/v1\",\"kind\":\"Check\",\"metadata\":"
                                + "{\"generateName\":\"x-\"},\"spec\":"
                                + spec
                                + "}";
        var request =
                call("POST", CHECKS + row.path("query").asString(), body)
                        .typed(row.path("contentType").asString());
        try {
            var response = (ApiResponse.Document) cluster.send(request);
            assertThat(response.code()).isEqualTo(row.path("code").asInt());
            assertThat(Json.parse(Json.bytes(shown(TestServer.tree(response), row.path("stored")))))
                    .isEqualTo(row.path("stored"));
            assertThat(response.warnings()).isEqualTo(warnings(row));
        } catch (ApiException e) {
            assertThat(e.code() + " " + e.getMessage().replaceAll("x-[a-z0-9]{5}", "NAME"))
                    .isEqualTo(row.path("code") + " " + row.path("message").asString(""));
        }
    }

    /** The recorded table omits defaults of fields that the request did not set. */
    private static JsonNode shown(ObjectNode object, JsonNode stored) {
        if (object.get("spec") instanceof ObjectNode spec) {
            for (String name : List.of("de", "dnul")) {
                if (!stored.has(name)) {
                    spec.remove(name);
                }
            }
            return spec;
        }
        return JsonNodeFactory.instance.nullNode();
    }

    private static List<String> warnings(JsonNode row) {
        return row.path("warnings")
                .valueStream()
                .map(each ->
                        each.asString()
                                .replaceFirst("^299 - \"(.*)\"$", "$1")
                                .replace("\\\"", "\""))
                .toList();
    }
}
