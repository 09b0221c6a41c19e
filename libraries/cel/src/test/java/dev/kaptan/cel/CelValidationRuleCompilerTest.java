package dev.kaptan.cel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

class CelValidationRuleCompilerTest {

    private static final JsonMapper JSON = new JsonMapper();
    private static final CelValidationRuleCompiler RULES = new CelValidationRuleCompiler();

    private static ObjectNode json(String text) {
        return (ObjectNode) JSON.readTree(text);
    }

    /** Validates a value of {@code spec.v} against its schema. */
    private static List<String> check(String schema, String value, @Nullable String old) {
        var whole =
                json(
                        """
                        {"type": "object", "properties": {"spec": {"type": "object", "properties": {"v": %s}}}}
                        """
                                .formatted(schema));
        var before = old == null ? null : json("{\"spec\": {\"v\": " + old + "}}");
        return RULES
                .compile(whole)
                .check(json("{\"spec\": {\"v\": " + value + "}}"), before)
                .causes()
                .stream()
                .map(cause -> cause.field() + ": " + cause.message())
                .toList();
    }

    private static String rule(String type, String rule) {
        return "{%s, \"x-kubernetes-validations\": [{\"rule\": \"%s\"}]}".formatted(type, rule);
    }

    @Test
    void appliesTransitionRulesOnlyWithAnOldValue() {
        String immutable = rule("\"type\": \"integer\"", "self == oldSelf");

        assertThat(check(immutable, "1", null)).isEmpty();
        assertThat(check(immutable, "1", "1")).isEmpty();
        assertThat(check(immutable, "2", "1"))
                .containsExactly("spec.v: Invalid value: 2: failed rule: self == oldSelf");
    }

    @Test
    void showsTheTypeInKubernetes134AndScalarValuesLater() {
        var schema =
                json(
                        "{\"type\": \"object\", \"properties\": {\"a\": %s, \"b\": %s}}"
                                .formatted(
                                        rule("\"type\": \"string\"", "false"),
                                        rule("\"type\": \"object\"", "false")));
        var object = json("{\"a\": \"x\", \"b\": {}}");
        assertThat(
                        new CelValidationRuleCompiler(KubernetesRelease.V1_34)
                                .compile(schema)
                                .check(object, null)
                                .causes())
                .extracting(Cause::message)
                .containsExactly(
                        "Invalid value: \"string\": failed rule: false",
                        "Invalid value: \"object\": failed rule: false");
        assertThat(
                        new CelValidationRuleCompiler(KubernetesRelease.V1_35)
                                .compile(schema)
                                .check(object, null)
                                .causes())
                .extracting(Cause::message)
                .containsExactly(
                        "Invalid value: \"x\": failed rule: false",
                        "Invalid value: failed rule: false");
    }

    @Test
    void appliesOptionalOldSelfRulesOnCreate() {
        String growing =
                """
                {"type": "integer", "x-kubernetes-validations": [
                  {"rule": "oldSelf.orValue(0) < self", "optionalOldSelf": true}]}
                """;

        assertThat(check(growing, "1", null)).isEmpty();
        assertThat(check(growing, "0", null)).hasSize(1);
        assertThat(check(growing, "2", "1")).isEmpty();
        assertThat(check(growing, "1", "1")).hasSize(1);
    }

    @Test
    void matchesOldElementsOfListsByTheirKeys() {
        String frozen =
                """
                {"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["k"],
                 "items": {"type": "object", "properties": {"k": {"type": "string"}, "n": {
                   "type": "integer", "x-kubernetes-validations": [{"rule": "self == oldSelf"}]}}}}
                """;

        assertThat(
                        check(
                                frozen,
                                "[{\"k\": \"b\", \"n\": 2}, {\"k\": \"a\", \"n\": 1}]",
                                "[{\"k\": \"a\", \"n\": 1}, {\"k\": \"b\", \"n\": 2}]"))
                .isEmpty();
        assertThat(check(frozen, "[{\"k\": \"a\", \"n\": 3}]", "[{\"k\": \"a\", \"n\": 1}]"))
                .containsExactly("spec.v[0].n: Invalid value: 3: failed rule: self == oldSelf");
    }

    @Test
    void comparesAndConcatenatesListsByListType() {
        String set =
                "\"type\": \"array\", \"items\": {\"type\": \"string\"},"
                        + " \"x-kubernetes-list-type\": \"set\"";

        assertThat(check(rule(set, "self == oldSelf"), "[\"b\", \"a\"]", "[\"a\", \"b\"]"))
                .isEmpty();
        assertThat(check(rule(set, "(self + ['a', 'c']).size() == 3"), "[\"a\", \"b\"]", null))
                .isEmpty();
        String list = "\"type\": \"array\", \"items\": {\"type\": \"string\"}";
        assertThat(check(rule(list, "self == oldSelf"), "[\"b\", \"a\"]", "[\"a\", \"b\"]"))
                .hasSize(1);
    }

    @Test
    void typesValuesAccordingToTheSchema() {
        assertThat(
                        check(
                                rule("\"x-kubernetes-int-or-string\": true", "type(self) == int"),
                                "1",
                                null))
                .isEmpty();
        assertThat(
                        check(
                                rule(
                                        "\"type\": \"string\", \"format\": \"date-time\"",
                                        "self.getFullYear() == 2020"),
                                "\"2020-01-01T00:00:00Z\"",
                                null))
                .isEmpty();
        assertThat(
                        check(
                                rule(
                                        "\"type\": \"object\", \"x-kubernetes-embedded-resource\":"
                                                + " true",
                                        "self.kind == 'Pod' && self.metadata.name.startsWith('a')"),
                                "{\"kind\": \"Pod\", \"apiVersion\": \"v1\", \"metadata\":"
                                        + " {\"name\": \"ab\"}}",
                                null))
                .isEmpty();
        assertThat(
                        check(
                                rule(
                                        "\"type\": \"object\", \"additionalProperties\": {\"type\":"
                                                + " \"integer\"}",
                                        "self.all(key, self[key] > 0)"),
                                "{\"a-b\": 1, \"c\": 0}",
                                null))
                .hasSize(1);
    }

    @Test
    void stopsARuleThatCostsTooMuch() {
        String all = "self.all(a, self.all(b, self.all(c, a + b + c > 0)))";
        String numbers = "[1" + ", 1".repeat(400) + "]";

        assertThat(
                        check(
                                rule(
                                        "\"type\": \"array\", \"items\": {\"type\": \"integer\"}",
                                        all),
                                numbers,
                                null))
                .containsExactly(
                        "spec.v: Invalid value: \"array\": 'operation cancelled: actual cost limit"
                            + " exceeded': no further validation rules will be run due to call cost"
                            + " exceeds limit for rule: "
                                + all);
    }

    @Test
    void acceptsRulesThatTheStoredSchemaAlreadyHas() {
        String expensive =
                rule(
                        "\"type\": \"array\", \"items\": {\"type\": \"string\"}",
                        "self.all(x, x.contains('a'))");
        ObjectNode stored =
                json("{\"type\": \"object\", \"properties\": {\"a\": " + expensive + "}}");
        ObjectNode changed = stored.deepCopy();
        changed.withObject("properties").putObject("b").put("type", "string");

        assertThat(RULES.validateExpressions(changed, "schema", null)).hasSize(3);
        assertThat(RULES.validateExpressions(changed, "schema", stored)).isEmpty();
    }

    @Test
    void reportsWhichRuleHitAnUnexpectedType() {
        assertThat(
                        check(
                                rule(
                                        "\"x-kubernetes-int-or-string\": true",
                                        "self.startsWith('a')"),
                                "1",
                                null))
                .containsExactly(
                        "spec.v: Invalid value: \"\": 'no such overload': call arguments did not"
                            + " match a supported operator, function or macro signature for rule:"
                            + " self.startsWith('a')");
    }

    @Test
    void acceptsEverythingWithoutRules() {
        ObjectNode schema = json("{\"type\": \"object\"}");
        List<Cause> none = List.of();

        assertThat(RULES.validateExpressions(schema, "schema", null)).isEqualTo(none);
        assertThat(RULES.compile(schema).check(json("{}"), null).causes()).isEqualTo(none);
    }
}
