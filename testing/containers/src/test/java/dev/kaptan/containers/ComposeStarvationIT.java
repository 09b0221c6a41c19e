package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;
import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Restarts each service with a tenth of a core, while work for all of them accumulates. */
@Tag("nightly")
@ExtendWith(DesktopExtension.class)
class ComposeStarvationIT {
    private static final int PODS = 100;

    /** The scheduler reports on these Pods, and the node need not run them. */
    private static final String NO_NODE =
            """
            {"spec":{"replicas":%d,"template":{"spec":{"nodeSelector":{"no":"node"}}}}}\
            """
                    .formatted(PODS);

    private static ComposeCluster cluster;

    @BeforeAll
    static void start(SimulatedDesktop desktop) throws IOException {
        cluster = new ComposeCluster(desktop, ComposeCluster.SHORT_BUILD);
        cluster.up();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"state", "gateway", "controller", "scheduler"})
    void aServiceCatchesUpWithATenthOfACore(String service) {
        var container = cluster.compose("ps", "-q", service).strip();
        cluster.kubectl("create", "deployment", service, "--image=none", "--replicas=0").orThrow();
        cluster.docker("update", "--cpu-period=100000", "--cpu-quota=10000", container);
        try {
            cluster.docker("restart", container);
            await("a write", () -> succeeds("patch", "deployment", service, "-p", NO_NODE));
            await("the scheduler's report on each Pod", () -> unschedulablePods(service) == PODS);
            await("the gateway's readiness", () -> succeeds("get", "--raw=/readyz"));
            await(
                    "the deletion",
                    () -> succeeds("delete", "deployment", service, "--ignore-not-found"));
            await("the garbage collector", () -> unschedulablePods(service) == 0);
            assertThat(cluster.docker("inspect", "--format={{.RestartCount}}", container))
                    .isEqualTo("0");
        } finally {
            cluster.docker("update", "--cpu-quota=-1", container);
        }
    }

    /** Counts in the gateway's cache. Returns -1 if the gateway does not respond. */
    private static long unschedulablePods(String app) {
        var cached = "--raw=/api/v1/pods?resourceVersion=0&labelSelector=app=" + app;
        var list = cluster.kubectl("get", cached);
        return list.exitCode() == 0 ? list.output().split("\"Unschedulable\"", -1).length - 1 : -1;
    }

    private static boolean succeeds(String... arguments) {
        return cluster.kubectl(arguments).exitCode() == 0;
    }

    private static void await(String what, BooleanSupplier condition) {
        Polling.await(what, Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(3))
                .until(condition::getAsBoolean);
    }
}
