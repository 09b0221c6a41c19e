package dev.kaptan.exploration.property;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.exploration.manifest.Manifest;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.util.List;

class EditGeneratorTest {

    private static ObjectNode yaml(String text) {
        return Yaml.parseObject(text.getBytes(UTF_8));
    }

    private final Manifest sample =
            new Manifest(
                    Path.of("sample.yaml"),
                    yaml(
                            """
                            kind: Cache
                            metadata: {name: a}
                            spec: {size: 5, image: "redis:7.2", mode: Fast, secretRef: {name: tls}, zones: [a, b]}
                            """));

    private final List<Edit> edits =
            EditGenerator.edits(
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
                            """));

    @Test
    void editsFollowTheSchemaAndLeaveReferencesAlone() {
        assertThat(edits)
                .map(each -> each.patch().path("spec").toString().replace("\"", ""))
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
                    assertThat(MergePatch.apply(sample.object().deepCopy(), edit.patch()))
                            .isEqualTo(edit.edited());
                    assertThat(MergePatch.apply(edit.edited().deepCopy(), edit.revertingPatch()))
                            .isEqualTo(sample.object());
                });
        assertThat(edits).map(Edit::id).doesNotHaveDuplicates();
    }
}
