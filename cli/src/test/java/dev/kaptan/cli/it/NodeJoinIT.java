package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Follows the runbook for two hosts, from creating the token to leaving the cluster, on one network
 * or two.
 */
@Tag("nightly")
@EnabledIf("canSimulateHosts")
class NodeJoinIT {

    /** A node's grace period is 50 seconds; the rest is a margin for busy hosts. */
    private static final Duration LONG = Duration.ofMinutes(4);

    private static final Pattern GREETING = Pattern.compile("Hello from ([a-z0-9-]+)");

    @TempDir Path scratch;

    static boolean canSimulateHosts() {
        return SimulatedHost.isSupported() && ExternalTools.kubectlInstalled();
    }

    @Test
    void twoHostsFormOneCluster() {
        try (var first = new SimulatedHost("first", "192.0.2.1", scratch.resolve("1"));
                var second = new SimulatedHost("second", "192.0.2.2", scratch.resolve("2"))) {
            first.wireTo(second);
            first.kaptan(
                    "up", "--engine", "embedded", "--apiserver-advertise-address", first.address());
            join(first, second);

            first.kubectl(
                    "create", "deployment", "hello", "--image=kaptan.dev/hello:1", "--replicas=4");
            first.kubectl("expose", "deployment", "hello", "--port=80");
            first.kubectl("rollout", "status", "deployment", "hello", "--timeout=4m");
            assertThat(pods(first, "node-1")).hasSize(2);
            assertThat(pods(first, second.name())).hasSize(2);
            awaitResponsesFrom(first, first, pods(first, ""));
            awaitResponsesFrom(first, second, pods(first, ""));
            assertThat(first.kubectl("logs", pods(first, second.name()).iterator().next()))
                    .contains("GET /");

            var before = pods(first, "");
            second.kaptan("restart");
            awaitReady(first, second, "True");
            assertThat(pods(first, "")).isEqualTo(before);

            second.disconnect();
            awaitReady(first, second, "Unknown");
            awaitResponsesFrom(first, first, pods(first, "node-1"));
            second.reconnect(first);
            awaitReady(first, second, "True");

            first.kubectl("drain", second.name(), "--ignore-daemonsets");
            first.kubectl("rollout", "status", "deployment", "hello", "--timeout=4m");
            assertThat(pods(first, "node-1")).hasSize(4);
            first.kubectl("delete", "node", second.name());
        }
    }

    /** Once enabled, VXLAN carries Pod traffic through the router, which has no routes to Pods. */
    @Test
    void worksWithARouterBetweenTheHosts() {
        try (var network = new SimulatedRouter();
                var first = new SimulatedHost("first", "192.0.2.1", scratch.resolve("1"));
                var second = new SimulatedHost("second", "198.51.100.1", scratch.resolve("2"))) {
            first.plugInto(network);
            second.plugInto(network);
            first.kaptan(
                    "up",
                    "--engine",
                    "embedded",
                    "--apiserver-advertise-address",
                    first.address(),
                    "--pod-network",
                    "routes");
            join(first, second);
            first.kubectl(
                    "create", "deployment", "hello", "--image=kaptan.dev/hello:1", "--replicas=4");
            first.kubectl("expose", "deployment", "hello", "--port=80");
            first.kubectl("rollout", "status", "deployment", "hello", "--timeout=4m");
            TestCluster.eventually(
                    "the node tells that it needs more than routes",
                    LONG,
                    () -> first.kubectl("get", "events", "-A", "-o", "jsonpath={..reason}"),
                    reasons -> reasons.contains("UnreachablePods"));

            first.kubectl(
                    "annotate", "--overwrite", "ns", "kube-system", "kaptan.dev/pod-network=auto");
            awaitResponsesFrom(first, first, pods(first, ""));
            awaitResponsesFrom(first, second, pods(first, ""));

            var beforeDown = pods(first, "");
            second.kaptan("down");
            second.kaptan("join");
            awaitResponsesFrom(first, second, beforeDown);

            var address = podAddress(first, second);
            assertThat(first.routesVia("kaptan_", address)).isTrue();
            second.kaptan("reset");
            first.kubectl("delete", "node", second.name());
            TestCluster.eventually(
                    "the way to a node that is gone",
                    LONG,
                    () -> first.routesVia("kaptan_", address),
                    way -> !way);
        }
    }

    private static String podAddress(SimulatedHost server, SimulatedHost node) {
        return server.kubectl(
                "get",
                "pods",
                "--field-selector=spec.nodeName=" + node.name(),
                "-o",
                "jsonpath={.items[0].status.podIP}");
    }

    /** Runs, on the second host, the join command that the first host prints. */
    private static void join(SimulatedHost first, SimulatedHost second) {
        var printed = first.kaptan("token", "create");
        // Docker's containers would run in the outer host's network.
        var joined = second.tryJoin(printed, "--token", "--engine=embedded", "--no-autostart");
        assertThat(joined.orThrow()).contains("2 of 2 nodes ready").doesNotContain("unproven");
        awaitReady(first, second, "True");
    }

    private static void awaitReady(SimulatedHost server, SimulatedHost node, String status) {
        var condition = "jsonpath={.status.conditions[?(@.type==\"Ready\")].status}";
        TestCluster.eventually(
                node.name() + " is ready: " + status,
                LONG,
                () -> server.kubectl("get", "node", node.name(), "-o", condition),
                status::equals);
    }

    /** Waits until exactly these Pods respond at the Service's IP, as seen from a host. */
    private static void awaitResponsesFrom(
            SimulatedHost server, SimulatedHost client, Set<String> pods) {
        var address = server.kubectl("get", "service", "hello", "-o", "jsonpath={.spec.clusterIP}");
        TestCluster.eventually(
                "answers on " + client.name(),
                LONG,
                () -> respondingPods(client, address),
                pods::equals);
    }

    private static Set<String> respondingPods(SimulatedHost client, String address) {
        var names = new TreeSet<String>();
        for (int i = 0; i < 30; i++) {
            var greeting = GREETING.matcher(client.httpGet(address));
            names.add(greeting.find() ? greeting.group(1) : "nobody");
        }
        return names;
    }

    /**
     * @param node the node name; empty for all nodes
     */
    private static Set<String> pods(SimulatedHost server, String node) {
        var selector = node.isEmpty() ? "" : ",spec.nodeName=" + node;
        var names =
                server.kubectl(
                        "get",
                        "pods",
                        "--field-selector=status.phase=Running" + selector,
                        "-o",
                        "jsonpath={.items[*].metadata.name}");
        return new TreeSet<>(Arrays.asList(names.split(" ")));
    }

    @Test
    void aJoinNamesTheRuleThatDropsThePacketsOfPods() {
        try (var first = new SimulatedHost("first", "192.0.2.1", scratch.resolve("1"));
                var second = new SimulatedHost("second", "192.0.2.2", scratch.resolve("2"))) {
            first.wireTo(second);
            first.kaptan(
                    "up", "--engine", "embedded", "--apiserver-advertise-address", first.address());
            second.shell(
                    "nft 'add table ip site; add chain ip site guard { type filter hook forward"
                            + " priority 0; tcp dport 80 drop; }'");

            var joined =
                    second.tryJoin(
                            first.kaptan("token", "create"),
                            "--token",
                            "--engine=embedded",
                            "--no-autostart");

            var rule =
                    "the chain guard of the table ip site drops them by its rule tcp dport 80 drop";
            assertThat(joined.orThrow())
                    .contains("do not reach the Pods on " + second.name(), rule);
            assertThat(first.kaptan("status")).contains(rule);

            second.shell("nft delete table ip site");
            TestCluster.eventually(
                    "the warning ends",
                    LONG,
                    () -> first.kaptan("status"),
                    status -> !status.contains("do not reach"));
            assertThat(first.kubectl("get", "pods", "-n", "kube-system"))
                    .doesNotContain("pod-traffic");
        }
    }
}
