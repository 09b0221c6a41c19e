package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tests the store through the launcher: three members in one JVM, and the store running without the
 * cluster.
 */
@Tag("nightly")
@EnabledIf(
        value = "dev.kaptan.cli.it.ExternalTools#clientsInstalled",
        disabledReason = "needs kubectl and etcdctl; tools/install-test-tools installs it")
class StateMembersIT {

    private static final String THREE = "follower follower leader";
    private static final String SCALE_UP_LOG = "from one member to 3";

    private @TempDir Path directory;

    @Test
    void aNewThreeMemberStoreStartsAndIsRestoredWithAllMembers() throws IOException {
        try (var cluster = LaunchedCluster.up(1, "--state-members", "3")) {
            assertThat(roles(cluster.launcher("status"))).isEqualTo(THREE);
            assertThat(cluster.launcher("logs").orThrow())
                    .isNotEmpty()
                    .doesNotContain(SCALE_UP_LOG);
            for (var member : List.of("state", "state-2", "state-3")) {
                assertThat(Files.getPosixFilePermissions(cluster.dataDirectory().resolve(member)))
                        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
            }
            cluster.get("create", "configmap", "kept", "--from-literal=n=1");
            var identity = cluster.identity("kept");
            var file = directory.resolve("backup").toString();
            assertAddressableByEndpoints(cluster, file);
            assertJsonStatus(cluster);

            cluster.launcher("down").orThrow();
            assertThat(cluster.launcher("restore", file, "--force").orThrow())
                    .contains("Run ./kaptan up", "to start the restored cluster");
            cluster.start();

            assertThat(roles(cluster.launcher("status"))).isEqualTo(THREE);
            assertThat(cluster.identity("kept")).isEqualTo(identity);
            assertRestoresMemberDirectory(cluster, file);
        }
    }

    /** Endpoints are accepted as etcdctl accepts them, including without a scheme. */
    private static void assertAddressableByEndpoints(LaunchedCluster cluster, String file) {
        var environment = cluster.environment();
        var named =
                List.of(
                        "--endpoints",
                        environment.get("ETCDCTL_ENDPOINTS").replace("https://", ""),
                        "--cacert",
                        environment.get("ETCDCTL_CACERT"),
                        "--cert",
                        environment.get("ETCDCTL_CERT"),
                        "--key",
                        environment.get("ETCDCTL_KEY"));
        assertThat(roles(cluster.launcher(args(named, "status")))).isEqualTo(THREE);
        assertThat(cluster.launcher(args(named, "backup", file)).orThrow()).contains("verified");
    }

    private static String[] args(List<String> last, String... first) {
        return Stream.concat(Arrays.stream(first), last.stream()).toArray(String[]::new);
    }

    private static void assertJsonStatus(LaunchedCluster cluster) {
        var text = cluster.launcher("status", "-o", "json").orThrow();
        var status = new KubernetesSerialization().unmarshal(text, Map.class);
        assertThat(status.get("apiState")).isEqualTo("ok");
        assertThat(status.get("storeProblem")).isEqualTo("");
        assertThat(status.get("members"))
                .asInstanceOf(InstanceOfAssertFactories.list(Map.class))
                .extracting(member -> member.get("role"))
                .containsExactlyInAnyOrder("leader", "follower", "follower");
    }

    /**
     * Restores the directory of a member that runs as a separate process, which works while this
     * cluster is running.
     */
    private void assertRestoresMemberDirectory(LaunchedCluster cluster, String file) {
        var member = directory.resolve("member").toString();
        var restored =
                cluster.launcher(
                        "restore", file, "--member-dir", member, "--cluster-token", "another");
        assertThat(restored.orThrow()).contains(" as cluster another.");
        var again = directory.resolve("again").toString();
        assertThat(cluster.launcher("backup", again, "--member-dir", member).orThrow())
                .contains("verified");
        assertThat(
                        cluster.launcher(
                                        "restore",
                                        file,
                                        "--member-dir",
                                        member,
                                        "--cluster-token",
                                        "another")
                                .all())
                .contains("use --force to replace it");
    }

    @Test
    @EnabledIf(
            value = "dev.kaptan.cli.it.RealEtcd#installed",
            disabledReason = "needs etcd 3.5; tools/install-test-tools installs it")
    void aSingleMemberStoreRunsAloneMigratesToEtcdAndScalesToThree() throws IOException {
        try (var cluster = LaunchedCluster.up(1);
                var etcd = RealEtcd.start()) {
            cluster.get("create", "configmap", "kept", "--from-literal=n=1");
            var identity = cluster.identity("kept");
            assertThat(roles(cluster.launcher("status"))).isEqualTo("leader");

            cluster.launcher("down").orThrow();
            migrateTo(etcd, cluster);
            cluster.launcher("down").orThrow();
            cluster.launcher("up", "--state-members", "3").orThrow();

            assertThat(cluster.launcher("logs").orThrow()).contains(SCALE_UP_LOG);
            assertThat(roles(cluster.launcher("status"))).isEqualTo(THREE);
            assertThat(cluster.identity("kept")).isEqualTo(identity);
            cluster.get("create", "configmap", "grown", "--from-literal=n=2");
        }
    }

    /** Follows the runbook: both stores are running, and no gateway is. */
    private static void migrateTo(RealEtcd target, LaunchedCluster source) {
        assertThat(source.launcher("store").orThrow())
                .contains("Only the store is running, at https://");
        assertThat(source.launcher("up").all())
                .contains("only the store is running", "./kaptan down");
        assertThat(source.launcher("status").all())
                .contains("Only the store is running", "does not respond", "leader");
        var environment = source.environment();
        var from =
                List.of(
                        "--from",
                        environment.get("ETCDCTL_ENDPOINTS"),
                        "--from-cacert",
                        environment.get("ETCDCTL_CACERT"),
                        "--from-cert",
                        environment.get("ETCDCTL_CERT"),
                        "--from-key",
                        environment.get("ETCDCTL_KEY"));
        var moved = source.launcher(args(target.target(), args(from, "migrate-state")));
        assertThat(moved.orThrow()).contains("Copied and verified");
        var key = "/registry/configmaps/default/kept";
        assertThat(target.ctl("get", key).orThrow())
                .startsWith(key + "\n")
                .isEqualTo(source.etcdctl("get", key).orThrow());
    }

    /** Returns the roles of the store members in alphabetical order. */
    private static String roles(ExternalCommand.Result status) {
        return String.join(
                " ",
                Pattern.compile("\\b(leader|follower|learner|unreachable)\\b")
                        .matcher(status.orThrow())
                        .results()
                        .map(match -> match.group())
                        .sorted()
                        .toList());
    }
}
