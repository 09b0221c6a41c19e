package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.probe.PauseLease;
import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.supervisor.PodContainers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Tests that a running Pod returns to the data that it had when a snapshot was saved. */
@NeedsEngine
@Tag("nightly")
class VolumeSnapshotIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Appends to four files in turn. Only in a copy of one moment do their sizes match. */
    private static final String WRITER =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: writer}
            spec:
              terminationGracePeriodSeconds: 0
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
              containers:
                - name: writer
                  image: busybox:1.36
                  volumeMounts: [{name: data, mountPath: /data}]
                  command:
                    - sh
                    - -c
                    - |
                      cd /data
                      if [ -e started ]; then exec sleep 3600; fi
                      touch started
                      while :; do for file in a b c d; do echo >>$file; done; done
            """;

    private static final String COPIES =
            """
            apiVersion: snapshot.storage.k8s.io/v1
            kind: VolumeSnapshot
            metadata: {name: moment}
            spec: {source: {persistentVolumeClaimName: data}}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: clone}
            spec:
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 1Gi}}
              dataSource: {kind: PersistentVolumeClaim, name: data}
            """;

    private static void assertOneMoment(Path volume) {
        var sizes =
                Stream.of("a", "b", "c", "d")
                        .mapToLong(file -> volume.resolve(file).toFile().length())
                        .summaryStatistics();
        assertThat(sizes.getMin()).isPositive().isGreaterThanOrEqualTo(sizes.getMax() - 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker", "embedded"})
    void aVolumeSnapshotAndACloneOfAClaimInUseAreOneMoment(String engine) throws IOException {
        try (var cluster = LaunchedCluster.up(1, "--engine=" + engine)) {
            if (engine.equals("embedded")) {
                cluster.plainLauncher("image", "load", "busybox:1.36").orThrow();
            }
            cluster.apply(WRITER).orThrow();
            exec(
                    cluster,
                    "cd /data && test -s d && for i in 1 2 3 4 5 6; do head -c 4000000 /dev/zero"
                            + " >pad$i; done");

            cluster.apply(COPIES).orThrow();
            cluster.get(
                    "wait", "--for=jsonpath={.status.readyToUse}=true", "volumesnapshot/moment");
            cluster.get("wait", "--for=jsonpath={.status.phase}=Bound", "pvc/clone");

            var node = cluster.dataDirectory().resolve("nodes/node-1");
            var snapshots = node.resolve("snapshots");
            assertThat(DataDirectoryLayout.children(snapshots))
                    .filteredOn(name -> !name.startsWith("."))
                    .singleElement()
                    .satisfies(name -> assertOneMoment(snapshots.resolve(name)));
            assertOneMoment(
                    node.resolve("volumes")
                            .resolve(
                                    cluster.get(
                                            "get", "pvc/clone", "-o=jsonpath={.spec.volumeName}")));
            assertThat(exec(cluster, "echo resumed")).isEqualTo("resumed");
        }
    }

    @Test
    void aPodIsPausedForTheCopyAndRestartedOnTheSavedData() throws IOException {
        try (var cluster = LaunchedCluster.up(1)) {
            cluster.apply(WRITER).orThrow();
            exec(
                    cluster,
                    "cd /data && test -s d && echo saved >value && for i in 1 2 3 4 5 6; do head -c"
                            + " 4000000 /dev/zero >pad$i; done");

            assertThat(cluster.launcher("snapshot", "save", "one").orThrow()).contains("1 volume");

            var saved = cluster.dataDirectory().resolve("snapshots/one/nodes/node-1/volumes");
            var volume =
                    saved.resolve(cluster.get("get", "pvc/data", "-o=jsonpath={.spec.volumeName}"));
            assertOneMoment(volume);

            exec(cluster, "echo later >/data/value");

            var load =
                    CompletableFuture.supplyAsync(
                            () -> cluster.launcher("snapshot", "load", "one"));
            TestCluster.eventually(
                    "the stop of the API",
                    TIMEOUT,
                    () ->
                            load.isDone()
                                    || cluster.kubectl("get", "--raw", "/livez").exitCode() != 0);
            cluster.plainLauncher("up").orThrow(); // waits for the load
            load.join().orThrow();

            assertThat(exec(cluster, "cat /data/value")).isEqualTo("saved");

            // What a backup leaves behind if it is killed during the copy.
            var layout = new DataDirectoryLayout(cluster.dataDirectory());
            var containers = new PodContainers(layout);
            var running = containers.running(layout.podUids());
            new PauseLease(layout.nodeDirectories().resolve("node-1"), InstantSource.system())
                    .hold(running);
            assertThat(containers.setPaused(running, true)).isTrue();
            assertThat(exec(cluster, "echo resumed")).isEqualTo("resumed");
        }
    }

    private static String exec(LaunchedCluster cluster, String script) {
        return TestCluster.eventually(
                        script,
                        TIMEOUT,
                        () -> cluster.kubectl("exec", "writer", "--", "sh", "-c", script),
                        result -> result.exitCode() == 0)
                .output()
                .strip();
    }
}
