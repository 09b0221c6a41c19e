package dev.kaptan.exploration.property;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.observation.manifest.Manifest;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

class EditGeneratorTest {

    private static ObjectNode yaml(String text) {
        return Yaml.parseObject(text.getBytes(UTF_8));
    }

    private final Manifest sample =
            new Manifest(
                    "sample.yaml",
                    yaml(
                            """
                            kind: Cache
                            metadata: {name: a}
                            spec: {size: 5, image: "redis:7.2", mode: Fast, secretRef: {name: tls}, zones: [a, b]}
                            """));

    private final List<FieldEdit> edits =
            new EditGenerator(
                            sample,
                            yaml(
                                    """
                                    properties:
                                      spec:
                                        required: [size, mode, zones]
                                        properties:
                                          size: {type: integer, maximum: 5}
                                          image: {type: string}
                                          mode: {type: string, enum: [Fast, Safe]}
                                          secretRef: {type: object}
                                          zones: {type: array, items: {type: string}}
                                          metrics: {type: boolean, default: true}
                                          comment: {type: string}
                                    """))
                    .edits();

    @Test
    void editsFollowTheSchemaAndLeaveReferencesAlone() {
        assertThat(edits)
                .map(each ->
                        sample.patchTo(each.edited()).path("spec").toString().replace("\"", ""))
                .containsExactlyInAnyOrder(
                        "{size:4}",
                        "{image:redis:7.3}",
                        "{mode:Safe}",
                        "{zones:[a2,b]}",
                        "{image:null}",
                        "{zones:[a]}",
                        "{metrics:false}");
    }

    @Test
    void everyEditCanBeReverted() {
        assertThat(edits)
                .allSatisfy(edit -> {
                    assertThat(
                                    MergePatch.apply(
                                            sample.object().deepCopy(),
                                            sample.patchTo(edit.edited())))
                            .isEqualTo(edit.edited().object());
                    assertThat(
                                    MergePatch.apply(
                                            edit.edited().object().deepCopy(),
                                            edit.edited().patchTo(sample)))
                            .isEqualTo(sample.object());
                });
        assertThat(edits).map(FieldEdit::id).doesNotHaveDuplicates();
    }

    @Test
    void fieldsOfPodsAreSetWhereTheirSchemaFitsAndTheirPartIsEnabled() {
        var part =
                "{properties: {enabled: {type: boolean}, tolerations: {items: {properties:"
                        + " {operator: {}}}}, nodeSelector: {additionalProperties: {}}, env: {type:"
                        + " string}}}";
        var generator =
                new EditGenerator(
                        new Manifest(
                                "a.yaml", yaml("{spec: {proxy: {}, backup: {enabled: false}}}")),
                        yaml(
                                "properties: {spec: {properties: {proxy: %1$s, backup: %1$s, exporter: %1$s}}}"
                                        .formatted(part)));

        assertThat(generator.edits())
                .filteredOn(FieldEdit::setsPodField)
                .map(FieldEdit::path)
                .containsExactly("spec.proxy.tolerations", "spec.proxy.nodeSelector");
        assertThat(generator.breakages())
                .map(FieldEdit::path)
                .containsExactly("spec.proxy.nodeSelector");
    }
}
