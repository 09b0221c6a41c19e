package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;

/** Tests pausing a cluster with real containers, and resuming or stopping it. */
@Tag("nightly")
@NeedsEngine
class PauseIT {

    private static final String RUNNING = "Running";
    private static LaunchedCluster cluster;
    private static String uid;

    @BeforeAll
    static void start() {
        cluster = LaunchedCluster.up(1);
        cluster.get("run", "web", "--image=kaptan.dev/hello:1");
        cluster.get("wait", "--for=condition=Ready", "pod/web", "--timeout=150s");
        uid = cluster.get("get", "pod", "web", "-o", "jsonpath={.metadata.uid}");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Returns how many of the Pod's two containers are paused. */
    private static long paused() {
        return LaunchedCluster.docker("ps", "--filter", "status=paused", "--format", "{{.Names}}")
                .lines()
                .filter(name -> name.contains("_web_default_" + uid))
                .count();
    }

    private static String pod() {
        return cluster.get(
                "get",
                "pod",
                "web",
                "-o",
                "jsonpath={.metadata.uid} {.status.phase}"
                        + " {.status.containerStatuses[0].restartCount}");
    }

    private static void awaitReady() {
        TestCluster.eventually(
                "a ready Pod",
                Duration.ofMinutes(2),
                () ->
                        cluster.kubectl(
                                        "get",
                                        "pod",
                                        "web",
                                        "-o",
                                        "jsonpath={.status.containerStatuses[0].ready}")
                                .output()
                                .equals("true"));
    }

    @Test
    void containersPauseAndResumeUnchanged() throws IOException {
        var before = pod();
        assertThat(before).contains(RUNNING);

        cluster.launcher("pause").orThrow();
        assertThat(paused()).isEqualTo(2);
        for (var command : new String[] {"snapshot", "backup", "secrets", "ui"}) {
            var args =
                    switch (command) {
                        case "snapshot" -> cluster.launcher("snapshot", "save", "x");
                        case "backup" -> cluster.launcher("backup", cluster.store() + ".backup");
                        case "secrets" -> cluster.launcher("secrets", "keys");
                        default -> cluster.launcher(command);
                    };
            assertThat(args.errors()).as(command).contains("Kaptan is paused: ./kaptan resume");
        }
        cluster.launcher("resume").orThrow();
        assertThat(paused()).isZero();
        awaitReady();
        assertThat(pod()).as("the same Pod without a restart").isEqualTo(before);

        cluster.launcher("pause").orThrow();
        cluster.killHard();
        assertThat(paused()).as("nobody is there to wake them").isEqualTo(2);
        cluster.start();
        assertThat(paused()).isZero();
        awaitReady();
        assertThat(pod()).as("the same Pod after a kill").isEqualTo(before);

        cluster.launcher("pause").orThrow();
        assertThat(cluster.launcher("down", "--keep-pods").orThrow())
                .contains("Kaptan has stopped");
        assertThat(paused()).isZero();
        assertThat(cluster.containers(true)).hasSize(2);

        cluster.launcher("down").orThrow();
        assertThat(cluster.containers(true)).isEmpty();
        assertThat(cluster.containers(false)).as("the exited containers").hasSize(2);
    }
}
