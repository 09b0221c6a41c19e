package dev.kaptan.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Rehearses upgrades with the real Helm and kubectl, in this JVM. */
abstract class RehearseFixture {

    static final Path TOOLS = Path.of(ExternalCommand.TOOLS);
    static final String WEB =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers: [{name: main, image: "app:%s"}]
                  %s
            ---
            """;

    @TempDir Path work;

    @BeforeEach
    void requireTools() {
        assumeThat(TOOLS.resolve("helm")).as("helm is installed").exists();
    }

    String file(String name, String text) throws IOException {
        Files.createDirectories(work.resolve(name).getParent());
        return Files.writeString(work.resolve(name), text).toString();
    }

    String chart(String name, int version, String template) throws IOException {
        file(
                name + "/Chart.yaml",
                "{apiVersion: v2, name: app, version: %d.0.0}".formatted(version));
        file(name + "/templates/app.yaml", template);
        return work.resolve(name).toString();
    }

    static ExternalCommand.Result rehearse(String... arguments) {
        var words =
                new ArrayList<>(
                        List.of(
                                "rehearse",
                                "--helm=" + TOOLS.resolve("helm"),
                                "--kubectl=" + TOOLS.resolve("kubectl")));
        words.addAll(List.of(arguments));
        return CommandUnderTest.run(words);
    }

    /** Returns the first lines of the findings, which must exist. */
    static List<String> findings(ExternalCommand.Result result) {
        assertThat(result.exitCode()).as(result.all()).isEqualTo(2);
        return result.output()
                .lines()
                .filter(line -> line.matches("[a-z-]+ \\w+/.*") && !line.endsWith("(warning)"))
                .toList();
    }

    static void assertFails(ExternalCommand.Result result, String... parts) {
        assertThat(result.exitCode()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).hasLineCount(1).contains(parts);
    }

    void commit(String directory) {
        ExternalCommand.of(
                        "sh",
                        "-c",
                        "git init -q . && git add . && git -c user.name=a -c"
                                + " user.email=a@example.com commit -qm old")
                .in(work.resolve(directory))
                .run(Duration.ofMinutes(1))
                .orThrow();
    }
}
