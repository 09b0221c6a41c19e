package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Follows the runbook for a control plane on three hosts, any one of which may fail. */
@Tag("nightly")
@EnabledIf("canSimulateHosts")
class ControlPlaneIT {

    private static final Duration LONG = Duration.ofMinutes(5);

    /** How long a Node may go without a heartbeat; upstream's default. */
    private static final Duration NODE_MONITOR_GRACE_PERIOD = Duration.ofSeconds(50);

    /**
     * The time, on an idle host, from the end of the grace period until no request is routed to the
     * node.
     */
    private static final Duration REACTION_TIME = Duration.ofSeconds(5);

    @TempDir Path scratch;

    static boolean canSimulateHosts() {
        return SimulatedHost.isSupported() && ExternalTools.kubectlInstalled();
    }

    @Test
    void survivesTheLossOfAnyOfThreeNodes() {
        try (var network = new SimulatedRouter();
                var first = new SimulatedHost("first", "192.0.2.1", scratch.resolve("1"));
                var second = new SimulatedHost("second", "192.0.2.2", scratch.resolve("2"));
                var third = new SimulatedHost("third", "192.0.2.3", scratch.resolve("3"))) {
            List.of(first, second, third).forEach(each -> each.plugInto(network));
            var line =
                    first.kaptan("init", "--control-plane", "--engine=embedded", "--no-autostart");
            join(second, line);
            join(third, line);
            awaitServers(third, "192.0.2.1 192.0.2.2 192.0.2.3");

            deployService(first);
            assertRequestsContinueWithout(first, second, third);
            awaitServers(third, "192.0.2.2 192.0.2.3");
            awaitStatus(third, "node", first.name(), "Ready", "Unknown");
            third.kubectl(
                    "create", "deployment", "later", "--image=kaptan.dev/hello:1", "--replicas=2");
            awaitStatus(second, "deployment", "later", "Available", "True");

            first.reconnect();
            awaitServers(first, "192.0.2.1 192.0.2.2 192.0.2.3");
            awaitStatus(first, "deployment", "later", "Available", "True");

            second.kaptan("down");
            awaitServers(first, "192.0.2.1 192.0.2.3");
            second.kaptan("up");
            awaitServers(first, "192.0.2.1 192.0.2.2 192.0.2.3");

            second.kaptan("reset");
            third.kaptan("reset");
            awaitServers(first, "192.0.2.1");
            // A write needs a majority of the store's current members.
            first.kubectl("delete", "node", second.name(), third.name());
            first.kubectl("rollout", "status", "deployment", "hello", "--timeout=4m");
        }
    }

    /** Runs Pods on several hosts behind one Service. */
    private static void deployService(SimulatedHost simulatedHost) {
        simulatedHost.kubectl(
                "create", "deployment", "hello", "--image=kaptan.dev/hello:1", "--replicas=3");
        simulatedHost.kubectl("expose", "deployment", "hello", "--port=80");
        simulatedHost.kubectl("rollout", "status", "deployment", "hello", "--timeout=4m");
        var nodes =
                simulatedHost.kubectl(
                        "get", "pods", "-l", "app=hello", "-o", "jsonpath={..spec.nodeName}");
        assertThat(nodes).contains("first").contains("second");
    }

    /**
     * The first host usually runs the leading controllers, which detect missing Node heartbeats.
     * The next leader must know how long the first host's Node has been without one.
     */
    private static void assertRequestsContinueWithout(
            SimulatedHost first, SimulatedHost... others) {
        var server = others[0];
        var address = server.kubectl("get", "service", "hello", "-o", "jsonpath={.spec.clusterIP}");
        try (var load = ServiceLoadGenerator.on(address, others)) {
            load.awaitOnlySuccesses(LONG);
            long death = System.currentTimeMillis();
            first.disconnect();
            TestCluster.eventually("losses everywhere", LONG, () -> load.hasFailedSince(death));
            load.awaitOnlySuccesses(LONG);
            var lost = Duration.ofMillis(load.lastFailure() - death);
            System.out.printf("requests failed for %s after the death of a machine%n", lost);
            assertThat(lost)
                    .isLessThan(
                            NODE_MONITOR_GRACE_PERIOD.plus(
                                    REACTION_TIME.multipliedBy(loadFactor())));
        }
    }

    /** Returns the factor by which other load on this host slows everything down. */
    private static long loadFactor() {
        var system = ManagementFactory.getOperatingSystemMXBean();
        return Math.clamp(
                Math.round(system.getSystemLoadAverage() / system.getAvailableProcessors()), 1, 10);
    }

    private static void join(SimulatedHost simulatedHost, String printed) {
        // Docker's containers would run in the outer host's network.
        simulatedHost
                .tryJoin(printed, "--control-plane", "--engine=embedded", "--no-autostart")
                .orThrow();
        awaitStatus(simulatedHost, "node", simulatedHost.name(), "Ready", "True");
    }

    /** Waits until a host's API server lists these API server addresses. */
    private static void awaitServers(SimulatedHost simulatedHost, String addresses) {
        var path = "jsonpath={.subsets[*].addresses[*].ip}";
        TestCluster.eventually(
                "the servers on " + simulatedHost.name(),
                LONG,
                () -> simulatedHost.tryKubectl("get", "endpoints", "kubernetes", "-o", path),
                addresses::equals);
    }

    private static void awaitStatus(
            SimulatedHost simulatedHost,
            String kind,
            String name,
            String condition,
            String status) {
        var path = "jsonpath={.status.conditions[?(@.type==\"%s\")].status}".formatted(condition);
        TestCluster.eventually(
                "%s %s on %s is %s: %s"
                        .formatted(kind, name, simulatedHost.name(), condition, status),
                LONG,
                () -> simulatedHost.tryKubectl("get", kind, name, "-o", path),
                status::equals);
    }
}
