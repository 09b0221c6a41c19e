package dev.kaptan.api.model.custom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Tests that schemas and objects that would take excessive work are rejected. */
class HostileSchemaTest {

    private static final CrdValidator CRD_VALIDATOR = new CrdValidator(new NoOpRuleCompiler());

    private static ObjectNode crd(JsonNode spec) {
        ObjectNode definition =
                (ObjectNode)
                        Json.parse(
                                """
                                {"metadata": {"name": "xs.t.example.com"}, "spec": {
                                  "group": "t.example.com", "scope": "Cluster",
                                  "names": {"plural": "xs", "kind": "X"},
                                  "versions": [{"name": "v1", "served": true, "storage": true}]}}
                                """);
        ObjectNode version = (ObjectNode) definition.at("/spec/versions/0");
        ObjectNode root =
                version.putObject("schema").putObject("openAPIV3Schema").put("type", "object");
        root.putObject("properties").set("spec", spec);
        CRD_VALIDATOR.applyDefaults(definition);
        CRD_VALIDATOR.recordStorageVersion(definition);
        return definition;
    }

    private static List<Cause> causes(JsonNode spec) {
        Field crd = Field.of(crd(spec));
        CRD_VALIDATOR.validateCreate(crd);
        return crd.causes();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(a{500}){3}", "((a{20}){20}){3}", "a{1001}", "x{2,1}"})
    void rejectsNestedRepetitions(String pattern) {
        assertRejected(pattern);
    }

    @Test
    void rejectsLongPatterns() {
        assertRejected("a".repeat(5001));
        assertRejected("[" + "ab".repeat(10_100) + "]");
        assertRejected("(".repeat(1000) + "a" + ")".repeat(1000));
    }

    private static void assertRejected(String pattern) {
        ObjectNode schema = Json.object().put("type", "string").put("pattern", pattern);
        assertThat(causes(schema))
                .singleElement()
                .satisfies(cause -> {
                    assertThat(cause.field()).endsWith("properties[spec].pattern");
                    assertThat(cause.message()).contains("must be a valid regular expression");
                });
    }

    @Test
    void rejectsValuesThatTakeTooLongToMatch() {
        ObjectNode schema = Json.object().put("type", "array");
        schema.putObject("items").put("type", "string").put("pattern", "b");
        ObjectNode object = Json.object();
        ArrayNode list = object.putArray("spec");
        for (int i = 0; i < 11; i++) {
            list.add("b" + "a".repeat(1_000_000));
        }
        assertThat(check(schema, object))
                .extracting(Cause::message)
                .anyMatch(text -> text.contains("too large to be checked"));
    }

    @Test
    @Tag("nightly")
    void rejectsCombinatorsThatMultiply() {
        ObjectNode schema = Json.object().put("type", "array");
        ObjectNode items = schema.putObject("items").put("type", "integer");
        ArrayNode alternatives = items.putArray("allOf");
        for (int i = 0; i < 1000; i++) {
            alternatives.addObject().put("minimum", -i);
        }
        ObjectNode object = Json.object();
        ArrayNode list = object.putArray("spec");
        for (int i = 0; i < 100_000; i++) {
            list.add(0);
        }
        assertThat(check(schema, object))
                .extracting(Cause::message)
                .anyMatch(text -> text.contains("too large to be checked"));
    }

    @Test
    void rejectsDefaultsThatMultiply() {
        ObjectNode schema = Json.object().put("type", "array");
        ObjectNode items = schema.putObject("items").put("type", "object");
        items.putObject("properties")
                .putObject("x")
                .put("type", "string")
                .put("default", "x".repeat(100_000));
        ObjectNode object = Json.object();
        ArrayNode list = object.putArray("spec");
        for (int i = 0; i < 100_000; i++) {
            list.addObject();
        }
        CustomResourceSchema custom = custom(schema);
        assertThatThrownBy(() -> custom.applyDefaults(object)).isInstanceOf(ApiException.class);
    }

    @Test
    void deepObjectsAndSchemasAreChecked() {
        ObjectNode schema = Json.object().put("type", "integer");
        JsonNode value = Json.parse("\"x\"");
        for (int i = 0; i < 200; i++) {
            ObjectNode outer = Json.object().put("type", "object");
            outer.putObject("properties").set("a", schema);
            schema = outer;
            ObjectNode object = Json.object();
            object.set("a", value);
            value = object;
        }
        ObjectNode object = Json.object();
        object.set("spec", value);
        assertThat(causes(schema)).isEmpty();
        assertThat(check(schema, object)).singleElement();
    }

    private static CustomResourceSchema custom(JsonNode spec) {
        return CustomResourceSchema.of(
                (ObjectNode) crd(spec).at("/spec/versions/0/schema/openAPIV3Schema"),
                new NoOpRuleCompiler());
    }

    private static List<Cause> check(JsonNode schema, ObjectNode object) {
        return custom(schema).check(object, null).causes();
    }
}
