package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The lines of the runbook on three machines, of which any one may die. */
@Tag("proof")
@EnabledIf("machinesCanBeMade")
class ControlPlaneIT {

    private static final Duration LONG = Duration.ofMinutes(5);

    /** How long a Node may be silent; upstream's default. */
    private static final Duration GRACE = Duration.ofSeconds(50);

    /** From then on, on a machine at rest, until no request is led to it any more. */
    private static final Duration REACTION = Duration.ofSeconds(5);

    @TempDir Path scratch;

    static boolean machinesCanBeMade() {
        return SimulatedHost.canBeMade() && ExternalTools.kubectlInstalled();
    }

    @Test
    void anyOfThreeMachinesMayDie() {
        try (var network = new SimulatedRouter();
                var first = new SimulatedHost("first", "192.0.2.1", scratch.resolve("1"));
                var second = new SimulatedHost("second", "192.0.2.2", scratch.resolve("2"));
                var third = new SimulatedHost("third", "192.0.2.3", scratch.resolve("3"))) {
            List.of(first, second, third).forEach(each -> each.plugInto(network));
            first.kaptan(
                    "up", "--engine", "embedded", "--apiserver-advertise-address", first.address());
            var line = invitation(first);
            join(second, line);
            join(third, line);
            awaitServers(third, "192.0.2.1 192.0.2.2 192.0.2.3");

            serve(first);
            requestsGoOnWithout(first, second, third);
            awaitServers(third, "192.0.2.2 192.0.2.3");
            awaitStatus(third, "node", "node-1", "Ready", "Unknown");
            third.kubectl(
                    "create", "deployment", "later", "--image=kaptan.dev/hello:1", "--replicas=2");
            awaitStatus(second, "deployment", "later", "Available", "True");

            first.connectAgain();
            awaitServers(first, "192.0.2.1 192.0.2.2 192.0.2.3");
            awaitStatus(first, "deployment", "later", "Available", "True");

            second.kaptan("down");
            awaitServers(first, "192.0.2.1 192.0.2.3");
            second.kaptan("up");
            awaitServers(first, "192.0.2.1 192.0.2.2 192.0.2.3");

            second.kaptan("reset");
            third.kaptan("reset");
            awaitServers(first, "192.0.2.1");
            // A write needs a majority of the members that the store still counts.
            first.kubectl("delete", "node", second.name(), third.name());
            first.kubectl("rollout", "status", "deployment", "hello", "--timeout=4m");
        }
    }

    /** Pods on several machines, behind one Service. */
    private static void serve(SimulatedHost machine) {
        machine.kubectl(
                "create", "deployment", "hello", "--image=kaptan.dev/hello:1", "--replicas=3");
        machine.kubectl("expose", "deployment", "hello", "--port=80");
        machine.kubectl("rollout", "status", "deployment", "hello", "--timeout=4m");
        var nodes =
                machine.kubectl(
                        "get", "pods", "-l", "app=hello", "-o", "jsonpath={..spec.nodeName}");
        assertThat(nodes).contains("node-1").contains("second");
    }

    /**
     * The first machine usually has the leader of the controllers, which notice that Nodes are
     * silent. The next leader has to know how long the first one's has been.
     */
    private static void requestsGoOnWithout(SimulatedHost first, SimulatedHost... others) {
        var server = others[0];
        var address = server.kubectl("get", "service", "hello", "-o", "jsonpath={.spec.clusterIP}");
        try (var load = ServiceLoadGenerator.on(address, others)) {
            load.awaitAnswers(LONG);
            long death = System.currentTimeMillis();
            first.cutOff();
            TestCluster.eventually("losses everywhere", LONG, () -> load.hasLostSince(death));
            load.awaitAnswers(LONG);
            var lost = Duration.ofMillis(load.lastLoss() - death);
            System.out.printf("requests failed for %s after the death of a machine%n", lost);
            assertThat(lost).isLessThan(GRACE.plus(REACTION.multipliedBy(busy())));
        }
    }

    /** How many times longer everything takes because of what else this machine does. */
    private static long busy() {
        var system = ManagementFactory.getOperatingSystemMXBean();
        return Math.clamp(
                Math.round(system.getSystemLoadAverage() / system.getAvailableProcessors()), 1, 10);
    }

    private static List<String> invitation(SimulatedHost first) {
        var printed = first.kaptan("token", "create", "--control-plane");
        var line = printed.lines().filter(each -> each.startsWith("./kaptan join ")).findFirst();
        var words = new ArrayList<>(Arrays.asList(line.orElseThrow().strip().split(" ")));
        // Docker's containers are in this machine's network.
        words.addAll(List.of("--engine", "embedded"));
        return words.subList(2, words.size());
    }

    private static void join(SimulatedHost machine, List<String> line) {
        machine.kaptan("join", line.toArray(String[]::new));
        awaitStatus(machine, "node", machine.name(), "Ready", "True");
    }

    /** Waits until the API that a machine serves names these servers. */
    private static void awaitServers(SimulatedHost machine, String addresses) {
        var path = "jsonpath={.subsets[*].addresses[*].ip}";
        TestCluster.eventually(
                "the servers on " + machine.name(),
                LONG,
                () -> machine.ask("get", "endpoints", "kubernetes", "-o", path),
                addresses::equals);
    }

    private static void awaitStatus(
            SimulatedHost machine, String kind, String name, String condition, String status) {
        var path = "jsonpath={.status.conditions[?(@.type==\"%s\")].status}".formatted(condition);
        TestCluster.eventually(
                "%s %s on %s is %s: %s".formatted(kind, name, machine.name(), condition, status),
                LONG,
                () -> machine.ask("get", kind, name, "-o", path),
                status::equals);
    }
}
