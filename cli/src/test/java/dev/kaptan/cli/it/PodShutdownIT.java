package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Tests that {@code down} stops a Pod as its deletion would. */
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
