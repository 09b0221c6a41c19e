package dev.kaptan.cli.cluster;

import dev.kaptan.cli.check.CheckFinding;
import dev.kaptan.cli.check.SecurityReport;
import dev.kaptan.cli.command.CheckCommand;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A cluster as everybody starts it has no fault that {@code ./kaptan check security} knows. */
class SecureDefaultsTest {

    private static final String FAULTS =
            """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: everybody}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
            subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:unauthenticated"}]
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: curious, namespace: default}
            spec: {hostPID: true, containers: [{name: c, image: "a:1"}]}
            """;

    @TempDir Path directory;

    @Test
    void passesUntilSomebodyOpensIt() throws Exception {
        // As the launcher makes it.
        Path data = Files.createDirectory(directory.resolve("data"));
        mode(data, "rwx------");
        try (var cluster = LocalCluster.start(data, 1)) {
            assertThat(faults(data)).containsExactly("1.2.16");
            assertThat(check(data)).isZero();

            cluster.client()
                    .load(new ByteArrayInputStream(FAULTS.getBytes(StandardCharsets.UTF_8)))
                    .create();
            mode(data.resolve("pki/ca.key"), "rw-r--r--");
            InMemoryCluster.await(
                    "findings",
                    () -> faults(data),
                    found -> found.containsAll(List.of("1.1.21", "1.2.1", "5.1.4", "5.2.3")));
            assertThat(check(data)).isEqualTo(1);
        }
    }

    private static void mode(Path file, String mode) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    private static int check(Path data) {
        return new CommandLine(new CheckCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute("security", "--data-dir", data.toString(), "-o", "json");
    }

    /** The numbers of checks that did not pass. */
    private static List<String> faults(Path data) {
        try {
            return SecurityReport.of(CheckCommand.evidence(data)).findings().stream()
                    .filter(each -> each.result() != CheckFinding.Result.PASS)
                    .map(CheckFinding::number)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
