package dev.kaptan.cel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/**
 * Compares with the responses of Kubernetes 1.36 to CRDs with rules and to objects that violate
 * them.
 */
class UpstreamRuleTableTest {

    private static final String PATH = "spec.validation.openAPIV3Schema";
    private static final JsonMapper JSON = new JsonMapper();
    private static final CelValidationRuleCompiler RULES = new CelValidationRuleCompiler();

    private static JsonNode table(String name) {
        return JSON.readTree(UpstreamRuleTableTest.class.getResourceAsStream("/truth/" + name));
    }

    static Stream<JsonNode> crds() {
        return table("rule-definition.json").path("cases").valueStream();
    }

    static Stream<JsonNode> objects() {
        return table("rule-validation.json").path("cases").valueStream();
    }

    static Stream<JsonNode> changes() {
        return table("rule-ratcheting.json").path("cases").valueStream();
    }

    private static List<Cause> causes(JsonNode row) {
        return row.path("causes")
                .valueStream()
                .map(cause ->
                        new Cause(
                                cause.path("reason").asString(),
                                cause.path("message").asString(),
                                cause.path("field").asString()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("crds")
    void acceptsTheRulesThatUpstreamAccepts(JsonNode row) {
        ObjectNode schema = JSON.createObjectNode().put("type", "object");
        schema.putObject("properties").set("spec", row.path("schema"));

        List<Cause> causes = RULES.validateDeclarations(schema, PATH);
        if (causes.isEmpty()) {
            causes = RULES.validateExpressions(schema, PATH, null);
        }

        assertThat(causes).isEqualTo(causes(row));
    }

    @ParameterizedTest
    @MethodSource("objects")
    void rejectsObjectsWithUpstreamsMessages(JsonNode row) {
        var schema = (ObjectNode) table("rule-validation.json").path("schema");
        ObjectNode object = JSON.createObjectNode();
        object.set("spec", row.path("spec"));

        assertThat(RULES.compile(schema).check(object, null).causes()).isEqualTo(causes(row));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void ratchetsUnchangedInvalidValues(JsonNode row) {
        var schema =
                (ObjectNode)
                        JSON.readTree(
                                """
                                {"type": "object", "properties": {"spec": {"type": "object", "properties": {
                                  "g": {"type": "integer", "x-kubernetes-validations": [{"rule": "self <= 5"}]},
                                  "o": {"type": "object",
                                    "properties": {"x": {"type": "integer"}, "y": {"type": "integer"}},
                                    "x-kubernetes-validations": [{"rule": "self.x <= self.y"}]}}}}}
                                """);
        ObjectNode stored = JSON.createObjectNode();
        stored.set("spec", row.path("stored"));
        var changed = (ObjectNode) MergePatch.apply(stored.deepCopy(), row.path("mergePatch"));

        var verdict = RULES.compile(schema).check(changed, stored);

        assertThat(verdict.causes()).hasSize(row.path("code").asInt() == 200 ? 0 : 1);
        assertThat(message(row))
                .endsWith(verdict.causes().isEmpty() ? "" : verdict.causes().getFirst().message());
    }

    private static String message(@Nullable JsonNode row) {
        return row == null ? "" : row.path("message").asString("");
    }
}
