package dev.kaptan.api.model.custom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.status.Status.Cause;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tests custom resource validation against the objects that upstream's API server stored or
 * rejected.
 */
class UpstreamCustomResourceValidationTest {

    /** Fields that are validated by CEL rules, which the {@code cel} module tests. */
    private static final Set<String> CEL_FIELDS =
            Set.of(
                    "rep",
                    "repm",
                    "repx",
                    "repxm",
                    "repxe",
                    "repxem",
                    "repxblank",
                    "repxnl",
                    "reason",
                    "reason2",
                    "reason3",
                    "ml",
                    "ruleerr",
                    "ob",
                    "lst",
                    "str");

    private final CustomResourceSchema schema =
            CustomResourceSchema.of(
                    (ObjectNode)
                            Json.parse(UpstreamFixtures.bytes("crd-validation-schema.json"))
                                    .path("schema"),
                    new NoOpRuleCompiler());

    @TestFactory
    Stream<DynamicTest> storesAndRejectsTheSameObjectsAsUpstream() {
        return UpstreamFixtures.cases("crd-validation.json")
                .filter(row -> row.path("code").asInt() != 400)
                .filter(row -> !row.path("query").asString("").endsWith("Other"))
                .filter(row -> !isRejectedByCel(row))
                .map(row -> DynamicTest.dynamicTest(text(row), () -> check(row)));
    }

    private static boolean isYaml(JsonNode row) {
        return row.path("contentType").asString("").contains("yaml");
    }

    private static boolean isRejectedByCel(JsonNode row) {
        List<Cause> causes = expected(row);
        return !causes.isEmpty()
                && causes.stream().noneMatch(cause -> cause.field().equals("<nil>"))
                && Json.parse(text(row)).propertyNames().stream().anyMatch(CEL_FIELDS::contains);
    }

    private static String text(JsonNode row) {
        return row.path("text").isString()
                ? row.path("text").asString()
                : row.path("spec").toString();
    }

    private void check(JsonNode row) {
        ObjectNode object = Json.object();
        object.put("apiVersion", "t.example.com/v1").put("kind", "Check");
        object.putObject("metadata").put("name", "a").put("namespace", "default");
        byte[] text = text(row).getBytes(java.nio.charset.StandardCharsets.UTF_8);
        object.set("spec", isYaml(row) ? Yaml.parse(text) : Json.parse(text));
        GoValueNormalizer.normalizeNumbers(object);
        schema.prune(object);
        schema.applyDefaults(object);
        List<Cause> causes = schema.check(object, null).causes();
        if (row.path("code").asInt() == 201) {
            assertThat(causes).isEmpty();
            assertThat(
                            Json.parse(
                                    Json.bytes(
                                            withoutUnrecordedDefaults(
                                                    object.path("spec"), row.path("stored")))))
                    .isEqualTo(row.path("stored"));
        } else {
            assertThat(causes).containsExactlyInAnyOrderElementsOf(expected(row));
        }
    }

    /** The fixture omits the defaults of fields that the request did not set. */
    private static JsonNode withoutUnrecordedDefaults(JsonNode spec, JsonNode stored) {
        if (spec instanceof ObjectNode object) {
            for (String name : List.of("de", "dnul")) {
                if (!stored.has(name)) {
                    object.remove(name);
                }
            }
        }
        return spec.isMissingNode() ? JsonNodeFactory.instance.nullNode() : spec;
    }

    private static List<Cause> expected(JsonNode row) {
        return row.path("causes")
                .valueStream()
                .map(cause ->
                        new Cause(
                                cause.path("reason").asString(""),
                                cause.path("message").asString(""),
                                cause.path("field").asString("")))
                .toList();
    }
}
