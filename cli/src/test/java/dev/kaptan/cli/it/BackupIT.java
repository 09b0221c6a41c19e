package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Tests backup, wipe and restore as in the runbook: the objects are the same, and no revision is
 * reused.
 */
@Tag("nightly")
@EnabledIf(
        value = "dev.kaptan.cli.it.ExternalTools#kubectlInstalled",
        disabledReason = "needs kubectl; tools/install-test-tools installs it")
class BackupIT {

    private @TempDir Path directory;

    @Test
    void restoresTheBackedUpObjectsAndRevisionsNeverGoBackwards() throws Exception {
        try (var cluster = LaunchedCluster.up(1)) {
            cluster.get("create", "configmap", "kept", "--from-literal=n=1");
            cluster.get("create", "secret", "generic", "login", "--from-literal=password=s3cret");
            var identity = cluster.identity("kept");
            var file = directory.resolve("backup").toString();
            var passphrase =
                    "--passphrase-file="
                            + Files.writeString(directory.resolve("passphrase"), "only a test");
            assertThat(cluster.launcher("backup", file, passphrase).orThrow()).contains("verified");
            cluster.get("create", "configmap", "later", "--from-literal=n=2");
            long before = revision(cluster);
            assertInvalidRestoresFail(cluster, file);

            cluster.killHard();
            var dead = directory.resolve("dead").toString();
            assertThat(
                            cluster.launcher(
                                            "backup",
                                            dead,
                                            "--member-dir",
                                            cluster.store(),
                                            "--without-keys")
                                    .orThrow())
                    .contains("verified");
            cluster.wipeStore();
            LaunchedCluster.delete(cluster.dataDirectory().resolve("pki"));
            var restored = cluster.launcher("restore", file, passphrase).orThrow();
            cluster.start();

            assertThat(restored).contains("the store continues at revision");
            assertThat(cluster.identity("kept")).isEqualTo(identity);
            assertThat(cluster.get("get", "secret", "login", "-o", "jsonpath={.data.password}"))
                    .isEqualTo("czNjcmV0");
            assertThat(cluster.kubectl("get", "configmap", "later").all()).contains("NotFound");
            assertThat(revision(cluster)).isGreaterThan(before);
            assertThat(watchFrom(cluster, before)).contains("\"code\":410");
            cluster.get("create", "configmap", "after", "--from-literal=n=3");
            assertThat(revisionOf(cluster, "after")).isGreaterThan(before);
            assertThat(cluster.launcher("status").orThrow()).contains("default", "leader");

            cluster.launcher("down").orThrow();
            cluster.launcher("restore", dead, "--force").orThrow();
            cluster.start();
            assertThat(cluster.get("get", "configmap", "later", "-o", "jsonpath={.data.n}"))
                    .isEqualTo("2");
        }
    }

    /** Rejected commands change nothing. */
    private void assertInvalidRestoresFail(LaunchedCluster cluster, String file)
            throws IOException {
        assertThat(cluster.launcher("restore", file, "--force").all()).contains("./kaptan down");
        cluster.launcher("down").orThrow();
        assertThat(cluster.launcher("restore", file).all()).contains("use --force to replace it");
        var content = Files.readAllBytes(Path.of(file));
        var damaged = directory.resolve("damaged");
        Files.write(damaged, Arrays.copyOf(content, content.length - 100));
        assertThat(cluster.launcher("restore", damaged.toString(), "--force").all())
                .contains("is damaged or truncated");
        cluster.start();
        assertThat(cluster.get("get", "configmap", "later", "-o", "jsonpath={.data.n}"))
                .isEqualTo("2");
    }

    private static long revision(LaunchedCluster cluster) {
        var list = cluster.get("get", "--raw", "/api/v1/configmaps?limit=1");
        var matcher =
                java.util.regex.Pattern.compile("\"resourceVersion\":\"(\\d+)\"").matcher(list);
        assertThat(matcher.find()).as(list).isTrue();
        return Long.parseLong(matcher.group(1));
    }

    private static long revisionOf(LaunchedCluster cluster, String name) {
        return Long.parseLong(
                cluster.get(
                        "get", "configmap", name, "-o", "jsonpath={.metadata.resourceVersion}"));
    }

    private static String watchFrom(LaunchedCluster cluster, long revision) {
        return cluster.get(
                "get", "--raw", "/api/v1/configmaps?watch=1&resourceVersion=" + revision);
    }
}
