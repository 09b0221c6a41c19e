package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.probe.PauseLease;
import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.supervisor.PodContainers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;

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
            long first = volume.resolve("a").toFile().length();
            for (var file : new String[] {"b", "c", "d"}) {
                assertThat(volume.resolve(file).toFile().length()).isBetween(first - 1, first);
            }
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
