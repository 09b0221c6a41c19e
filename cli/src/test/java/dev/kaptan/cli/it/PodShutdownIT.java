package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Tests that {@code down} and the host's shutdown stop a Pod as its deletion would. */
@NeedsEngine
@Tag("nightly")
class PodShutdownIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Its hook needs DNS, and it takes 12 seconds to exit, with the code of a JVM. */
    private static final String SLOW =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: slow}
            spec:
              terminationGracePeriodSeconds: 60
              volumes: [{name: data, emptyDir: {}}]
              containers:
              - name: slow
                image: busybox:1.36
                volumeMounts: [{name: data, mountPath: /data}]
                lifecycle:
                  preStop:
                    exec:
                      command: [sh, -c, nslookup kubernetes.default.svc.cluster.local && echo hook >>/data/log]
                command:
                - sh
                - -c
                - |
                  trap 'sleep 12; echo flushed >>/data/log; exit 143' TERM
                  echo started >>/data/log
                  sleep 3600 & wait
            """;

    @Test
    void aPodGetsItsHookAndItsGracePeriodAndRestartsOnce() {
        try (var cluster = LaunchedCluster.up(1)) {
            cluster.apply(SLOW).orThrow();
            awaitLog(cluster, 1);

            cluster.plainLauncher("down").orThrow();
            cluster.start();

            assertThat(awaitLog(cluster, 2))
                    .containsExactly("started", "hook", "flushed", "started");
        }
    }

    @Test
    void aSignalAtTheHostsShutdownStopsThePodsBeforeTheServices(@TempDir Path bin)
            throws IOException {
        var systemctl =
                Files.writeString(
                        bin.resolve("systemctl"),
                        "#!/bin/sh\n[ \"$1\" != is-system-running ] || echo stopping\nexit 1\n");
        Files.setPosixFilePermissions(systemctl, PosixFilePermissions.fromString("rwx------"));
        try (var cluster =
                LaunchedCluster.up(Map.of("PATH", bin + ":" + System.getenv("PATH")), 1)) {
            cluster.apply(SLOW).orThrow();
            awaitLog(cluster, 1);

            var pid = Files.readString(cluster.dataDirectory().resolve("run/supervisor.pid"));
            var supervisor = ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
            supervisor.destroy();
            Polling.await(TIMEOUT).until(() -> supervisor.info().command().isEmpty());
            cluster.start();

            assertThat(awaitLog(cluster, 2))
                    .containsExactly("started", "hook", "flushed", "started");
        }
    }

    private static List<String> awaitLog(LaunchedCluster cluster, int starts) {
        return TestCluster.eventually(
                "start " + starts,
                TIMEOUT,
                () ->
                        cluster.kubectl("exec", "slow", "--", "cat", "/data/log")
                                .output()
                                .lines()
                                .toList(),
                lines -> Collections.frequency(lines, "started") >= starts);
    }
}
