package dev.kaptan.controller.revisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodTemplateHashTest {
    @ParameterizedTest
    @ValueSource(strings = {"containers", "initContainers"})
    void aStoredTemplateWithoutADefaultIsTheSameRevision(String list) {
        var stored = template(list, null);
        var defaulted = template(list, false);

        assertThat(PodTemplateHash.equalIgnoringHash(stored, defaulted)).isTrue();
        assertThat(PodTemplateHash.of(defaulted, null)).isEqualTo(PodTemplateHash.of(stored, null));
        assertThat(PodTemplateHash.equalIgnoringHash(stored, template(list, true))).isFalse();
        assertThat(defaulted).as("the cached object").isEqualTo(template(list, false));
    }

    private static PodTemplateSpec template(String list, Boolean optional) {
        var yaml =
                "spec: {%s: [{env: [{name: A}, {name: B, valueFrom: {fileKeyRef: {optional:"
                        + " %s}}}]}]}";
        return new KubernetesSerialization()
                .unmarshal(yaml.formatted(list, optional), PodTemplateSpec.class);
    }
}
