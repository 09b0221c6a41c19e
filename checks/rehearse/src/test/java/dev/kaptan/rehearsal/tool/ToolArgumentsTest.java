package dev.kaptan.rehearsal.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

class ToolArgumentsTest {

    private static ToolSettings settings(String... options) {
        return new ToolSettings(
                "/nonexistent/helm",
                "kubectl",
                "app",
                "default",
                List.of(),
                List.of(),
                List.of(options));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--kubeconfig",
                "--kubeconfig=x",
                "--kube-context",
                "--kube_apiserver=x",
                "--context=x",
                "--server",
                "--help",
                "-h",
                "-s",
                "-shttps://x",
                "-Rs",
                "-n",
                "--dry-run=server",
                "--dependency-update"
            })
    void anOptionThatLeavesTheRehearsalIsRefused(String option) {
        assertThatThrownBy(() -> settings(option)).hasMessageContaining("cannot be passed on");
    }

    @Test
    void otherOptionsArePassedOn() {
        var settings =
                settings(
                        "--server-side=false",
                        "--set-string",
                        "a=b",
                        "--wait",
                        "-f",
                        "values.yaml");

        assertThat(settings.renderingOptions())
                .containsExactly("--set-string", "a=b", "-f", "values.yaml");
        assertThat(settings.waits()).isTrue();
        assertThat(settings("--wait=hookOnly").waits()).isFalse();
    }

    @Test
    void anErrorLeavesOutThePatch() {
        var output =
                new ToolOutput(
                        1,
                        "secret/a created\n"
                                + "Error from server: error when applying patch:\n"
                                + "{\"data\":{\"a\":\"Yg==\"}}\n"
                                + "to:\n");

        assertThat(output.error())
                .isEqualTo("Error from server: error when applying patch: ... to:");
    }

    @Test
    void manifestsKeepTheirTemplateAndListsAreFlattened() {
        var text =
                """
                ---
                # Source: app/templates/empty.yaml
                --- # a comment
                # Source: app/templates/list.yaml
                apiVersion: v1
                kind: List
                items:
                - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, name: b}}
                """;

        assertThat(ManifestDocuments.parse("", text))
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.source()).isEqualTo("app/templates/list.yaml");
                    assertThat(each.name()).isEqualTo("b");
                });
    }
}
