package dev.kaptan.rehearsal.gitops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.rehearsal.tool.Charts;
import dev.kaptan.rehearsal.tool.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class ArgoSourceTest {

    @TempDir private Path directory;

    private static ArgoSource source(String yaml) {
        return new ArgoSource(
                Charts.values("metadata: {name: shop}", "application"),
                Charts.values(yaml, "source"));
    }

    @Test
    void settingsDecideTheToolBeforeFiles() throws IOException {
        Files.writeString(directory.resolve("kustomization.yaml"), "resources: []");

        assertThat(source("path: app").type(directory)).isEqualTo(ArgoSource.Type.KUSTOMIZE);
        assertThat(source("directory: {recurse: true}").type(directory))
                .isEqualTo(ArgoSource.Type.DIRECTORY);
        assertThatThrownBy(() -> source("helm: {}").type(directory))
                .hasMessageContaining("settings for [helm]");
    }

    @Test
    void parametersAndValuesFilesHaveVariables() {
        var source =
                source(
                        """
                        helm:
                          valueFiles: [$ARGOCD_APP_NAME/values.yaml, "$values/${ARGOCD_APP_NAME}.yaml"]
                          parameters: [{name: claim, value: "$ARGOCD_APP_NAME,$$a$other"}]
                        """);

        assertThat(source.valueFiles()).containsExactly("shop/values.yaml", "$values/shop.yaml");
        assertThat(source.helmOptions()).containsExactly("--set=claim=shop\\,$a");
    }

    @Test
    void aPatternIsNotTakenForAMissingValuesFile() {
        assertThatThrownBy(
                        source("helm: {valueFiles: ['*.yaml'], ignoreMissingValueFiles: true}")
                                ::valueFiles)
                .hasMessageContaining("not supported");
    }

    @Test
    void labelsMayStayOutOfSelectorsAndComponentsMayBeMissing() throws IOException {
        var source =
                source(
                        """
                        kustomize:
                          commonLabels: {team: a}
                          labelWithoutSelector: true
                          components: [absent]
                          ignoreMissingComponents: true
                        """);
        var root = directory.toRealPath();

        assertThat(source.changes(new SourceTree(root), root))
                .hasToString(
                        "{\"labels\":[{\"includeTemplates\":false,\"pairs\":{\"team\":\"a\"}}]}");
    }
}
