package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Creates, reads, applies and deletes an object of every kind with {@code kubectl}. */
@Tag("nightly")
class KubectlEveryKindTest {

    private static final String NAMESPACE = "every";
    private static final String KINDS = "{range .items[*]}{.apiVersion} {.kind}{\"\\n\"}{end}";

    @TempDir private Path directory;

    @BeforeEach
    void requireKubectl() {
        Kubectl.assumeInstalled();
    }

    @Test
    void createsReadsAppliesAndDeletesEveryKind() throws Exception {
        try (var cluster = Kaptan.start()) {
            cluster.createNamespace(NAMESPACE);
            var kubectl = new Kubectl(directory, NAMESPACE, cluster);
            String file = objects();
            List<String> kinds = kinds(kubectl);
            assertThat(kubectl.run("create", "-f", file)).hasSameSizeAs(kinds);
            assertThat(kubectl.run("get", "-f", file, "-o", "jsonpath=" + KINDS))
                    .as("every-kind.yaml has an object of each kind")
                    .containsExactlyInAnyOrderElementsOf(kinds);
            // As upstream, an atomic field that received defaults conflicts.
            assertThat(kubectl.run("apply", "--server-side", "--force-conflicts", "-f", file))
                    .hasSameSizeAs(kinds)
                    .allMatch(line -> line.endsWith(" serverside-applied"));
            assertThat(kubectl.run("apply", "-f", file)).hasSameSizeAs(kinds);
            // kubectl watches each object until it is deleted.
            assertThat(kubectl.run("delete", "-f", file))
                    .hasSameSizeAs(kinds)
                    .allMatch(line -> line.contains(" deleted"));
        }
    }

    private String objects() throws IOException {
        try (var file = getClass().getResourceAsStream("/every-kind.yaml")) {
            String text = new String(Objects.requireNonNull(file).readAllBytes(), UTF_8);
            return Files.writeString(
                            directory.resolve("every-kind.yaml"),
                            text.replace("NAMESPACE", NAMESPACE))
                    .toString();
        }
    }

    /** Returns the version and kind of every resource that supports create and list. */
    private static List<String> kinds(Kubectl kubectl) throws Exception {
        return kubectl.run("api-resources", "--verbs=create,list", "--no-headers").stream()
                .map(line -> line.split(" +"))
                .map(columns -> columns[columns.length - 3] + " " + columns[columns.length - 1])
                .toList();
    }
}
