package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.standalone.datadir.ApiClientFactory;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Tests that a load, a restore and a clone give a state that a power failure could have left (ADR
 * 133). While the state is saved, a counter goes to two claims on two nodes, then to an {@code
 * emptyDir} and then to a ConfigMap. A Job completes afterwards.
 */
@NeedsEngine
@Tag("nightly")
class SnapshotMomentIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final List<String> RECORDERS = List.of("first", "second", "third");

    private static final String RECORDER =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: %s}
            spec:
              terminationGracePeriodSeconds: 0
              nodeSelector: {kubernetes.io/hostname: %s}
              volumes: [{name: data, %s}, {name: memory, emptyDir: {medium: Memory}}]
              containers:
                - name: recorder
                  image: busybox:1.36
                  volumeMounts: [{name: data, mountPath: /data}, {name: memory, mountPath: /memory}]
                  command: [nc, -ll, -p, "80", -e, sh, -c, 'read n && echo $n | tee /memory/n >/data/new && mv /data/new /data/n && echo ok']
                  readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1, failureThreshold: 30}
            ---
            """;

    private static final String CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: %s}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
            ---
            """;

    private static final String OTHERS =
            """
            {apiVersion: v1, kind: ConfigMap, metadata: {name: counter}}
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: report}
            spec:
              backoffLimit: 0
              template:
                spec:
                  restartPolicy: Never
                  containers: [{name: report, image: "busybox:1.36", command: [sh, -c, 'until [ -e /tmp/done ]; do sleep 1; done']}]
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: stateless}
            spec:
              terminationGracePeriodSeconds: 0
              containers: [{name: sleep, image: "busybox:1.36", command: [sleep, "3600"]}]
            """;

    @TempDir private Path directory;
    private LaunchedCluster cluster;

    @BeforeEach
    void deploy() {
        cluster = LaunchedCluster.up(2);
        cluster.apply(
                        CLAIM.formatted("first")
                                + CLAIM.formatted("second")
                                + RECORDER.formatted(
                                        "first",
                                        "node-1",
                                        "persistentVolumeClaim: {claimName: first}")
                                + RECORDER.formatted(
                                        "second",
                                        "node-2",
                                        "persistentVolumeClaim: {claimName: second}")
                                + RECORDER.formatted("third", "node-1", "emptyDir: {}")
                                + OTHERS)
                .orThrow();
        await(cluster, "jsonpath={.status.ready}=1", "job/report");
        await(cluster, "condition=Ready", "pod", "--all");
    }

    @AfterEach
    void reset() {
        cluster.close();
    }

    @Test
    void aLoad() throws IOException {
        saveWhileCounting("snapshot", "save", "one");

        cluster.plainLauncher("snapshot", "load", "one").orThrow();

        assertPowerFailure(cluster);
    }

    @Test
    void aRestoreOfAStoppedCluster() throws IOException {
        var file = directory.resolve("backup").toString();
        saveWhileCounting("backup", file);

        cluster.plainLauncher("down").orThrow();
        cluster.plainLauncher("restore", file, "--force").orThrow();
        cluster.start();

        assertPowerFailure(cluster);
    }

    @Test
    void aClone() throws IOException {
        var file = directory.resolve("export");
        saveWhileCounting("snapshot", "export", file.toString(), "--no-passphrase");

        try (var clone = LaunchedCluster.cloneOf(file, 2)) {
            assertPowerFailure(clone);
        }
    }

    private void saveWhileCounting(String... command) throws IOException {
        var addresses =
                RECORDERS.stream()
                        .map(pod -> field(cluster, "pod/" + pod, ".status.podIP"))
                        .toList();
        try (var client = ApiClientFactory.client(cluster.kubeconfig())) {
            var counter = client.configMaps().inNamespace("default").withName("counter");
            CompletableFuture<String> saving = null;
            for (int n = 1; saving == null || !saving.isDone(); n++) {
                for (var address : addresses) {
                    record(address, n);
                }
                counter.patch(
                        PatchContext.of(PatchType.JSON_MERGE), "{\"data\":{\"n\":\"" + n + "\"}}");
                if (saving == null) {
                    saving =
                            CompletableFuture.supplyAsync(
                                    () -> cluster.plainLauncher(command).orThrow());
                }
            }
            saving.join();
        }
        cluster.get("exec", "job/report", "--", "touch", "/tmp/done");
        await(cluster, "condition=Complete", "job/report");
    }

    private static void record(String address, int n) throws IOException {
        try (var socket = new Socket(address, 80)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write((n + "\n").getBytes(US_ASCII));
            assertThat(socket.getInputStream().readAllBytes()).asString(US_ASCII).isEqualTo("ok\n");
        }
    }

    /** It retries nothing once the Pods are Ready, because a user would not. */
    private static void assertPowerFailure(TestCluster loaded) {
        await(loaded, "condition=Ready", "pod/first", "pod/second", "pod/third", "pod/stateless");
        var counts = new ArrayList<Integer>();
        for (var pod : RECORDERS) {
            counts.add(Integer.valueOf(loaded.get("exec", pod, "--", "cat", "/data/n")));
        }
        counts.add(Integer.valueOf(field(loaded, "configmap/counter", ".data.n")));
        assertThat(counts).isSortedAccordingTo((a, b) -> b - a);
        assertThat(counts.getFirst() - counts.getLast())
                .as("the gap in " + counts)
                .isLessThanOrEqualTo(1);

        assertThat(loaded.get("exec", "first", "--", "ls", "/memory")).isEmpty();
        assertThat(field(loaded, "pod/stateless", "..restartCount")).isEqualTo("1");
        await(loaded, "condition=Failed", "job/report");
    }

    private static String field(TestCluster cluster, String object, String path) {
        return cluster.get("get", object, "-o=jsonpath={" + path + "}");
    }

    private static void await(TestCluster cluster, String condition, String... objects) {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "wait",
                                "--for=" + condition,
                                "--timeout=" + TIMEOUT.toSeconds() + "s"));
        arguments.addAll(List.of(objects));
        cluster.get(arguments.toArray(String[]::new));
    }
}
