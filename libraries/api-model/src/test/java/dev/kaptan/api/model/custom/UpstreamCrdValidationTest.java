package dev.kaptan.api.model.custom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.UpstreamFixtures;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** Tests CRD validation against the CRDs that upstream's API server accepted or rejected. */
class UpstreamCrdValidationTest {

    private final CrdValidator rules = new CrdValidator(new NoOpRuleCompiler());

    @TestFactory
    Stream<DynamicTest> acceptsAndRejectsTheSameCrdsAsUpstream() {
        return UpstreamFixtures.cases("crd-definition.json")
                .filter(row -> row.path("code").asInt() != 400)
                .filter(row ->
                        expected(row).stream().noneMatch(UpstreamCrdValidationTest::isCelError))
                .map(row ->
                        DynamicTest.dynamicTest(row.path("title").asString(), () -> check(row)));
    }

    /** Errors in CEL rules are found and tested in the {@code cel} module. */
    private static boolean isCelError(Cause cause) {
        return cause.field().contains("x-kubernetes-validations[");
    }

    private void check(JsonNode row) {
        ObjectNode definition = (ObjectNode) row.path("crd").deepCopy();
        rules.applyDefaults(definition);
        rules.recordStorageVersion(definition);
        Field created = Field.of(definition);
        rules.validateCreate(created);
        assertThat(created.causes()).containsExactlyInAnyOrderElementsOf(expected(row));
        if (row.path("code").asInt() == 201) {
            assertThat(rules.warnings(definition, null, KubernetesRelease.DEFAULT))
                    .isEqualTo(warnings(row));
            assertThat(rules.warnings(definition, definition, KubernetesRelease.DEFAULT)).isEmpty();
            Field updated = Field.of(definition);
            rules.validateUpdate(updated, Field.of(definition));
            assertThat(updated.causes()).isEmpty();
        }
    }

    /** Unknown fields are reported earlier, when the CRD is decoded. */
    private static List<String> warnings(JsonNode row) {
        return row.path("warnings")
                .valueStream()
                .map(text -> text.asString().replaceFirst("^299 - \"(.*)\"$", "$1"))
                .map(text -> text.replace("\\\"", "\""))
                .filter(text -> !text.startsWith("unknown field"))
                .toList();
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
