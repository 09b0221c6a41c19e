package dev.kaptan.api.model.custom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.api.model.status.Status.Cause;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests updates of objects that were stored before their schema was tightened, against upstream's
 * results.
 */
class UpstreamRatchetingTest {

    private static final String SCHEMA =
            """
            {"type": "object", "properties": {"spec": {"type": "object", "properties": {
              "f": {"type": "integer", "maximum": 5},
              "g": {"type": "integer"},
              "e": {"type": "string", "enum": ["a"]},
              "p": {"type": "string", "pattern": "^a$"},
              "o": {"type": "object", "properties": {
                "x": {"type": "integer"}, "y": {"type": "integer"}}},
              "l": {"type": "array", "x-kubernetes-list-type": "map",
                "x-kubernetes-list-map-keys": ["k"],
                "items": {"type": "object", "required": ["k"], "properties": {
                  "k": {"type": "string"}, "v": {"type": "integer", "maximum": 5}}}},
              "al": {"type": "array", "x-kubernetes-list-type": "atomic", "maxItems": 2,
                "items": {"type": "integer", "maximum": 5}},
              "st": {"type": "array", "x-kubernetes-list-type": "set",
                "items": {"type": "string"}},
              "r": {"type": "object", "required": ["a", "b"], "properties": {
                "a": {"type": "integer"}, "b": {"type": "integer"}}}}}}}
            """;

    private final CustomResourceSchema schema =
            CustomResourceSchema.of((ObjectNode) Json.parse(SCHEMA), new NoOpRuleCompiler());

    @TestFactory
    Stream<DynamicTest> acceptsUnchangedInvalidValues() {
        return UpstreamFixtures.cases("crd-ratcheting.json")
                .filter(row -> !row.path("message").asString("").contains("failed rule"))
                .filter(row -> !row.path("title").asString().equals("and back to bad"))
                .map(row ->
                        DynamicTest.dynamicTest(
                                row.path("title").asString() + " " + row.path("stored"),
                                () -> check(row.path("stored"), row)));
    }

    /** The only row that starts from the result of the previous row. */
    @TestFactory
    Stream<DynamicTest> rejectsAReintroducedInvalidValue() {
        return UpstreamFixtures.cases("crd-ratcheting.json")
                .filter(row -> row.path("title").asString().equals("and back to bad"))
                .map(row ->
                        DynamicTest.dynamicTest("f", () -> check(Json.parse("{\"f\": 1}"), row)));
    }

    private void check(JsonNode spec, JsonNode row) {
        ObjectNode old = Json.object();
        old.put("apiVersion", "t.example.com/v1").put("kind", "Ratchet");
        old.putObject("metadata").put("name", "a");
        old.set("spec", spec);
        ObjectNode changed = (ObjectNode) MergePatch.apply(old, row.path("mergePatch"));
        String message =
                schema.check(changed, old).causes().stream()
                        .filter(cause -> !cause.message().contains("some validation rules"))
                        .map(UpstreamRatchetingTest::text)
                        .collect(Collectors.joining(", "));
        if (row.path("code").asInt() == 200) {
            assertThat(message).isEmpty();
        } else {
            assertThat(message).isNotEmpty();
            assertThat(row.path("message").asString()).contains(message);
        }
    }

    private static String text(Cause cause) {
        return cause.field() + ": " + cause.message();
    }
}
