package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.check.CisBenchmarkFinding;
import dev.kaptan.cli.check.SecurityReport;
import dev.kaptan.cli.command.troubleshoot.CheckCommand;

import org.junit.jupiter.api.Tag;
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

/** Tests that a cluster with default settings passes {@code ./kaptan check security}. */
@Tag("integration")
class SecureDefaultsTest {

    private static final String INSECURE_OBJECTS =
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
    void passesUntilItIsMadeInsecure() throws Exception {
        // The mode that the launcher sets.
        Path data = Files.createDirectory(directory.resolve("data"));
        mode(data, "rwx------");
        try (var cluster = InProcessCluster.simulated(data, 1)) {
            assertThat(failedChecks(data)).containsExactly("1.2.16");
            assertThat(check(data)).isZero();

            cluster.client()
                    .load(
                            new ByteArrayInputStream(
                                    INSECURE_OBJECTS.getBytes(StandardCharsets.UTF_8)))
                    .create();
            mode(data.resolve("pki/ca.key"), "rw-r--r--");
            TestCluster.await(
                    "findings",
                    () -> failedChecks(data),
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

    /** Returns the numbers of the checks that did not pass. */
    private static List<String> failedChecks(Path data) {
        try {
            return SecurityReport.of(CheckCommand.collectEvidence(data)).findings().stream()
                    .filter(each -> each.result() != CisBenchmarkFinding.Result.PASS)
                    .map(CisBenchmarkFinding::number)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
