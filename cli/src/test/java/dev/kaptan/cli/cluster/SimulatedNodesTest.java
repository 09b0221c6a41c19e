package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.run.status.StatusReport;
import dev.kaptan.standalone.supervisor.RestartHistory;

import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;

/** Tests how manifests written for real clusters behave on simulated nodes. */
@Tag("integration")
class SimulatedNodesTest {

    @TempDir static Path directory;
    private static InProcessCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.simulated(directory.resolve("data"), 2);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private static void apply(String manifest) {
        cluster.client()
                .load(new java.io.ByteArrayInputStream(manifest.getBytes()))
                .inNamespace("default")
                .create();
    }

    private static List<Pod> awaitPods(String app, int count, Predicate<Pod> desired) {
        return TestCluster.await(
                "Pods of " + app,
                () ->
                        cluster.client()
                                .pods()
                                .inNamespace("default")
                                .withLabel("app", app)
                                .list()
                                .getItems(),
                pods -> pods.size() == count && pods.stream().allMatch(desired));
    }

    private static boolean ready(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(
                        each -> each.getType().equals("Ready") && each.getStatus().equals("True"));
    }

    /**
     * Uses everything that a chart may require: init containers, probes, users, groups and hostPath
     * volumes.
     */
    @Test
    void aComplexDeploymentBecomesReadyWithoutChangingTheHost() throws IOException {
        var untouched = directory.resolve("of-the-host");
        apply(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: demanding}
                spec:
                  replicas: 3
                  selector: {matchLabels: {app: demanding}}
                  template:
                    metadata: {labels: {app: demanding}}
                    spec:
                      securityContext: {fsGroup: 4711, runAsNonRoot: true}
                      initContainers:
                      - {name: first, image: example.org/init:1, command: [sh, -c, "exit 1"]}
                      - {name: beside, image: example.org/proxy:1, restartPolicy: Always}
                      containers:
                      - name: app
                        image: example.org/app:1
                        imagePullPolicy: Never
                        resources: {requests: {cpu: "6", memory: 20Gi}}
                        readinessProbe: {httpGet: {port: 8080, path: /}}
                        startupProbe: {grpc: {port: 9090}}
                        lifecycle: {postStart: {exec: {command: [no-such-program]}}}
                        volumeMounts:
                        - {name: host, mountPath: /host, subPath: part}
                        - {name: memory, mountPath: /memory}
                      volumes:
                      - {name: host, hostPath: {path: %s, type: Directory}}
                      - {name: memory, emptyDir: {medium: Memory}}
                """
                        .formatted(untouched));
        var pods = awaitPods("demanding", 3, SimulatedNodesTest::ready);
        assertThat(pods)
                .extracting(pod -> pod.getSpec().getNodeName())
                .contains("node-1", "node-2");
        assertThat(untouched).doesNotExist();
        assertThat(cluster.client().pods().resource(pods.getFirst()).inContainer("app").getLog())
                .contains("This container is simulated");
    }

    @Test
    void aJobCompletesUnlessAnnotationsOverrideIt() {
        apply(
                """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: work}
                spec:
                  completions: 2
                  template:
                    metadata: {labels: {app: work}}
                    spec: {restartPolicy: Never, containers: [{name: app, image: "a:1"}]}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: fails, labels: {app: fails}, annotations: {kaptan.dev/simulate: fails}}
                spec: {restartPolicy: Never, containers: [{name: app, image: "a:1"}]}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: late, labels: {app: late}, annotations: {kaptan.dev/simulate: never-ready}}
                spec: {containers: [{name: app, image: "a:1"}]}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: odd, labels: {app: odd}, annotations: {kaptan.dev/simulate: flies}}
                spec: {containers: [{name: app, image: "a:1"}]}
                """);
        awaitPods("work", 2, pod -> pod.getStatus().getPhase().equals("Succeeded"));
        awaitPods("fails", 1, pod -> pod.getStatus().getPhase().equals("Failed"));
        awaitPods("late", 1, pod -> pod.getStatus().getPhase().equals("Running") && !ready(pod));
        awaitPods(
                "odd",
                1,
                pod ->
                        pod.getStatus()
                                .getContainerStatuses()
                                .toString()
                                .contains("'flies' is none of ready, never-starts"));
    }

    /** Objects that a Pod references are resolved as on a real node. */
    @Test
    void aPodWaitsForItsConfigMapAndGetsAVolumeForItsClaim() {
        apply(
                """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: waits, labels: {app: waits}}
                spec:
                  containers: [{name: app, image: "a:1", envFrom: [{configMapRef: {name: settings}}], volumeMounts: [{name: data, mountPath: /data}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                """);
        awaitPods(
                "waits",
                1,
                pod ->
                        pod.getStatus()
                                .getContainerStatuses()
                                .toString()
                                .contains("CreateContainerConfigError"));
        apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n");
        awaitPods("waits", 1, SimulatedNodesTest::ready);
    }

    private static Instant startedAt(Pod pod) {
        var running = pod.getStatus().getContainerStatuses().getFirst().getState().getRunning();
        return running == null ? Instant.MIN : Instant.parse(running.getStartedAt());
    }

    /** As after a reboot: no containers are left, and all of them are restarted. */
    @Test
    void podsAreReadyAgainAfterARestart() throws Exception {
        apply(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: stays}
                spec:
                  selector: {matchLabels: {app: stays}}
                  template:
                    metadata: {labels: {app: stays}}
                    spec: {containers: [{name: app, image: "a:1"}]}
                """);
        var before = awaitPods("stays", 1, SimulatedNodesTest::ready).getFirst();
        cluster.stop();
        var restart = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        cluster.start();
        var after =
                awaitPods("stays", 1, pod -> ready(pod) && !startedAt(pod).isBefore(restart))
                        .getFirst();
        assertThat(after.getMetadata().getUid()).isEqualTo(before.getMetadata().getUid());
    }

    @Test
    void theStatusSaysThatContainersAreSimulated() throws IOException {
        assertThat(
                        StatusReport.of(
                                        cluster.options().dataDirectory(),
                                        RestartHistory.NONE,
                                        null)
                                .table())
                .contains("node-1 Ready (its containers are simulated)");
        assertThat(ClusterMetadata.read(cluster.options().dataDirectory()).isSimulated()).isTrue();
    }
}
