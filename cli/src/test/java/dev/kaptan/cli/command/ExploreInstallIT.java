package dev.kaptan.cli.command;

import static dev.kaptan.cli.command.CommandUnderTest.TIMEOUT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs the first command of the guide in a project whose samples do not work as they are. */
@Tag("nightly")
class ExploreInstallIT {
    private static final Path GREETING =
            Path.of("../testing/operators/greeting").toAbsolutePath().normalize();
    private static final String TOOLS = ExternalCommand.TOOLS;

    @TempDir private Path config;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(config.resolve(file).getParent());
        Files.writeString(config.resolve(file), text);
    }

    @Test
    void theClusterIsAdaptedAndASampleThatIsLeftOutFailsTheCommand() throws IOException {
        write("crd/kustomization.yaml", "resources: [crd.yaml]");
        write("crd/crd.yaml", Files.readString(GREETING.resolve("config/crd/greetings.yaml")));
        write("default/role.yaml", Files.readString(GREETING.resolve("config/rbac/role.yaml")));
        write(
                "default/kustomization.yaml",
                "{namespace: greeter, namePrefix: my-, resources: [role.yaml," + " manager.yaml]}");
        write(
                "default/manager.yaml",
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: manager}
                spec:
                  selector: {matchLabels: {app: greeter}}
                  template:
                    metadata: {labels: {app: greeter}}
                    spec: {containers: [{name: manager, image: REPLACE_IMAGE}]}
                ---
                {apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: issuer}}
                """);
        write(
                "samples/ada.yaml",
                """
                apiVersion: example.com/v1
                kind: Greeting
                metadata: {name: ada}
                spec: {name: Ada, server: {replicas: 1, image: web, nodeSelector: {disk: ssd}}}
                """);
        write(
                "samples/scaffold.yaml",
                "{apiVersion: example.com/v1, kind: Greeting, metadata: {name: todo}, spec: {}}");

        var result =
                CommandUnderTest.launcher(
                                List.of(
                                        "explore",
                                        "--install=" + config.resolve("default"),
                                        "--apply=" + config.resolve("samples"),
                                        "--replay=cleans-up:resource",
                                        "--timeout=2s",
                                        "--quiet-period=100ms",
                                        "--report-dir=" + config,
                                        "--",
                                        GREETING.resolve("greeting_operator.py").toString()))
                        .with(Map.of("PATH", System.getenv("PATH") + ":" + TOOLS))
                        .run(TIMEOUT);

        assertThat(result.all())
                .containsSubsequence(
                        "Not installed: Issuer",
                        "scaffold.yaml: Greeting.example.com \"todo\" is invalid",
                        "Greeting greeter/ada: text=done",
                        "Cleans up        1 passed",
                        "Nodes have the label disk=ssd.",
                        "No findings for the other samples");
        assertThat(result.exitCode()).isEqualTo(1);
    }
}
