package dev.kaptan.api.model.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.builtin.OpenApiDefinitions;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.JsonNode;

import java.util.List;

class ReleaseApiTest {

    private static final JsonNode DECLARATIONS = ReleaseApi.declarations();

    private static List<KubernetesRelease> releasesWith(String definition, String field) {
        return KubernetesRelease.ALL.stream()
                .filter(release ->
                        OpenApiDefinitions.openApi(release, definition)
                                .path("properties")
                                .has(field))
                .toList();
    }

    @Test
    void aFieldIsKnownFromTheReleaseThatAddedIt() {
        for (var entry : DECLARATIONS.path("releases").properties()) {
            ReleaseApi.forEachField(
                    entry.getValue().path("added"),
                    (type, field) ->
                            assertThat(releasesWith(type, field))
                                    .as(type + "." + field)
                                    .startsWith(KubernetesRelease.parse(entry.getKey())));
        }
    }

    @Test
    void aKindIsServedFromTheReleaseThatAddedIt() {
        for (var entry : DECLARATIONS.path("releases").properties()) {
            for (String type : Json.strings(entry.getValue().path("kinds"))) {
                assertThat(KubernetesRelease.ALL.stream().filter(release -> serves(release, type)))
                        .as(type)
                        .startsWith(KubernetesRelease.parse(entry.getKey()));
            }
        }
    }

    @Test
    void aFieldIsUnknownFromTheReleaseThatRemovedIt() {
        for (var entry : DECLARATIONS.path("releases").properties()) {
            var removal = KubernetesRelease.parse(entry.getKey());
            ReleaseApi.forEachField(
                    entry.getValue().path("removed"),
                    (type, field) ->
                            assertThat(releasesWith(type, field))
                                    .as(type + "." + field)
                                    .isNotEmpty()
                                    .noneMatch(release -> release.isAtLeast(removal)));
        }
    }

    private static boolean serves(KubernetesRelease release, String type) {
        return BuiltInKinds.kinds(release).all().stream()
                .anyMatch(kind -> kind.definition().equals(ReleaseApi.definition(type)));
    }

    @Test
    void everyGatedFieldExists() {
        for (JsonNode fields : DECLARATIONS.path("gates")) {
            ReleaseApi.forEachField(
                    fields,
                    (type, field) ->
                            assertThat(releasesWith(type, field))
                                    .as(type + "." + field)
                                    .isNotEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.35", "v1.35", "v1.35.4"})
    void aVersionMayHaveAPrefixAndAPatchNumber(String version) {
        assertThat(KubernetesRelease.parse(version)).isEqualTo(KubernetesRelease.V1_35);
    }

    @Test
    void anUnsupportedVersionIsRejectedWithTheSupportedOnes() {
        assertThatThrownBy(() -> KubernetesRelease.parse("1.33"))
                .hasMessage(
                        "the Kubernetes version must be one of 1.34, 1.35, 1.36, 1.37, not '1.33'");
    }
}
