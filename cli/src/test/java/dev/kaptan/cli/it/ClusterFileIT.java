package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.stream.Stream;

/** The guide for users of kind, which {@link GuidesIT} runs, starts from a file of kind. */
@NeedsEngine
@Tag("nightly")
class ClusterFileIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String FILE =
            """
            apiVersion: kaptan.dev/v1alpha1
            kind: Cluster
            nodes:
            - name: %s
            - {name: worker, labels: {site: "yes", tier: web}, taints: ["site:NoSchedule"], mounts: ["site:/srv/site:ro"]}
            publish: ["%d:31987"]
            set: {kaptan.agent.max-pods: 77}
            """;
    private static final String POD =
            """
            {"spec":{"nodeSelector":{"site":"yes"},"tolerations":[{"key":"site","operator":"Exists"}],
             "terminationGracePeriodSeconds":0,"volumes":[{"name":"site","hostPath":{"path":"/srv/site"}}],
             "containers":[{"name":"web","image":"busybox:1.36","volumeMounts":[{"name":"site","mountPath":"/site"}],
              "command":["sh","-c","touch /site/written || echo read-only; exec httpd -f -h /site"]}]}}
            """;

    @TempDir Path directory;

    private String config(String firstNode, int port) throws IOException {
        return "--config="
                + Files.writeString(
                        directory.resolve("cluster.yaml"), FILE.formatted(firstNode, port));
    }

    @Test
    void aSecondUpAppliesAFileAndTheLogsAreExported() throws IOException {
        Files.writeString(
                Files.createDirectory(directory.resolve("site")).resolve("index.html"), "mounted");
        int port = FreePort.any();
        try (var cluster = LaunchedCluster.up(1);
                var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(cluster.plainLauncher("up", config("renamed", port)).all())
                    .contains("node-1 cannot become renamed");
            assertThat(cluster.plainLauncher("up", config("node-1", taken.getLocalPort())).all())
                    .contains("is in use");
            assertThat(cluster.plainLauncher("up", config("node-1", port)).orThrow())
                    .contains("mounts the host's", "Restarting");
            assertThat(cluster.plainLauncher("up", config("node-1", port)).orThrow())
                    .contains("already running");

            assertThat(
                            kubectl(cluster, "get", "nodes", "-o", "jsonpath={..capacity.pods}")
                                    .orThrow())
                    .isEqualTo("77 77");
            kubectl(cluster, "run", "web", "--image=busybox:1.36", "--overrides=" + POD).orThrow();
            kubectl(
                            cluster,
                            "create",
                            "service",
                            "nodeport",
                            "web",
                            "--tcp=80",
                            "--node-port=31987")
                    .orThrow();
            kubectl(cluster, "label", "pod", "web", "app=web").orThrow();
            var curl =
                    ExternalCommand.of(
                            "curl",
                            "-s",
                            "--noproxy",
                            "*",
                            "--max-time",
                            "2",
                            "http://127.0.0.1:" + port);
            Polling.await("the page", TIMEOUT)
                    .until(() -> curl.run(TIMEOUT).output().equals("mounted"));

            cluster.plainLauncher("snapshot", "save", "served").orThrow();
            showsItsControlPlane(cluster);
            exportsItsLogs(cluster);
            try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assertThat(cluster.plainLauncher("up").all())
                        .contains("port " + port + " is in use");
            }
        }
    }

    private static void showsItsControlPlane(LaunchedCluster cluster) {
        assertThat(
                        kubectl(
                                        cluster,
                                        "get",
                                        "nodes",
                                        "-l",
                                        "node-role.kubernetes.io/control-plane",
                                        "-o",
                                        "name")
                                .orThrow())
                .isEqualTo("node/node-1\n");
        kubectl(cluster, "-n", "kube-system", "delete", "pod", "etcd-node-1").orThrow();
        Polling.await("five ready Pods", TIMEOUT)
                .until(() ->
                        kubectl(cluster, "-n", "kube-system", "get", "pods")
                                        .output()
                                        .lines()
                                        .filter(line -> line.matches(".* 1/1 +Running .*"))
                                        .count()
                                == 5);
        assertThat(kubectl(cluster, "-n", "kube-system", "logs", "kube-apiserver-node-1").orThrow())
                .contains("Kaptan's process");
        assertThat(
                        kubectl(cluster, "-n", "kube-system", "exec", "kube-dns-node-1", "--", "sh")
                                .all())
                .contains("has no container");
    }

    private void exportsItsLogs(LaunchedCluster cluster) throws IOException {
        kubectl(cluster, "create", "secret", "generic", "hidden", "--from-literal=a=b").orThrow();
        var export = directory.resolve("export");
        cluster.plainLauncher("logs", "--export=" + export).orThrow();
        assertThat(export.resolve("pods/default/web/web.log")).content().contains("read-only");
        assertThat(export.resolve("events.txt")).content().contains("Scheduled default/Pod/web");
        assertThat(export.resolve("objects/core/services.json")).exists();
        try (var files = Files.walk(export)) {
            assertThat(files)
                    .allSatisfy(file ->
                            assertThat(
                                            PosixFilePermissions.toString(
                                                    Files.getPosixFilePermissions(file)))
                                    .endsWith("------"));
        }
        assertThat(export.resolve("objects/core/secrets.json")).doesNotExist();
        assertThat(export.resolve("kaptan/stdout.log"))
                .content()
                .doesNotContainPattern("#code=\\S");

        cluster.plainLauncher("down").orThrow();
        var down = directory.resolve("down");
        assertThat(cluster.plainLauncher("logs", "--export=" + down).orThrow())
                .contains("Left out the objects");
        assertThat(down.resolve("kaptan/kaptan.log")).isNotEmptyFile();
    }

    private static ExternalCommand.Result kubectl(LaunchedCluster cluster, String... arguments) {
        var command =
                Stream.concat(
                        Stream.of("kubectl", "--kubeconfig=" + cluster.kubeconfig()),
                        Stream.of(arguments));
        return ExternalCommand.of(command.toArray(String[]::new)).run(TIMEOUT);
    }
}
