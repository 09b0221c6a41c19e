package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kaptan.helpers.net.IpFamily;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** Tests with real packets what a node blocks from its Pods and from other hosts on the LAN. */
@RequiresNetworkNamespaces
@Timeout(300)
@ParameterizedClass
@EnumSource(TestFamily.class)
class IsolationTrafficTest {

    private static final String P1 = "10.211.0.11";
    private static final int HOST_PORT = 8088;
    private static final ServiceScenario SERVICE =
            new ServiceScenario(1, "1 ready endpoint, on this node");

    private static TestNetwork testNetwork;

    /** Keeps a mount namespace in which /sys shows the node's interfaces. */
    private static Process sysfs;

    private NftTableSyncer reconciler;

    @Parameter TestFamily family;

    @BeforeParameterizedClassInvocation
    static void setUp(TestFamily family) throws Exception {
        testNetwork = new TestNetwork(family);
        sysfs =
                new ProcessBuilder(
                                "ip",
                                "netns",
                                "exec",
                                testNetwork.node.name(),
                                "sh",
                                "-c",
                                "echo; exec cat")
                        .start();
        assertThat(sysfs.getInputStream().read()).isNotNegative();
    }

    @AfterParameterizedClassInvocation
    static void tearDown() throws Exception {
        sysfs.destroy();
        testNetwork.close();
    }

    /** Sets the node up as the agent does, with a Service and an engine's host port. */
    private void install(boolean externalTraffic) throws Exception {
        var settings =
                family.of(
                        new ProxySettings(
                                "kaptan",
                                "10.211.0.0/16",
                                "10.96.0.0/16",
                                "172.30.2.0/24",
                                Set.of("node"),
                                null,
                                externalTraffic));
        var bridge =
                new PodBridgeConfigurer(
                        Path.of("/proc/" + sysfs.pid() + "/root/sys/class/net"),
                        Path.of("/proc/sys/net"),
                        // The JDK lists only the IPv6 addresses of the process's own namespace.
                        family == TestFamily.IPV4 ? new InterfaceAddresses() : _ -> Set.of("pods"),
                        new DirectPrivilegedHostAccess());
        reconciler =
                new NftTableSyncer(
                        new NftScriptWriter(settings),
                        new DirectPrivilegedHostAccess(),
                        new NetlinkConntrack());
        reconciler.replace("default/s1", SERVICE.claims(family, settings));
        testNetwork.node.call(() -> bridge.prepare(settings));
        reconciler.replace("/bridges", bridge.claims(settings));
        reconciler.replace(
                "pod",
                Stream.of(
                                new PodHostPort(
                                        "tcp",
                                        null,
                                        HOST_PORT,
                                        family.of(P1),
                                        TestNetwork.TARGET_PORT,
                                        null),
                                new PodHostPort(
                                        "udp",
                                        family.of(otherAddress()),
                                        HOST_PORT,
                                        family.of(P1),
                                        TestNetwork.TARGET_PORT,
                                        null))
                        .flatMap(port -> port.claims().stream())
                        .toList());
        write();
        nft(
                testNetwork.node,
                """
                nft -f - <<END
                table ip engine {
                  chain ports { fib daddr type local meta l4proto { tcp, udp } th dport %d dnat to %s:%d; }
                  chain prerouting { type nat hook prerouting priority -110; jump ports; }
                  chain output { type nat hook output priority -110; jump ports; }
                }
                END
                """
                        .formatted(
                                HOST_PORT,
                                family.ipFamily().select(P1, "[" + P1 + "]"),
                                TestNetwork.TARGET_PORT));
    }

    /** Returns a second address of the node. IPv6 has only one on loopback. */
    private String otherAddress() {
        return family.ipFamily().select("127.0.0.2", TestNetwork.BRIDGE);
    }

    private void nft(NamespaceHost host, String script) throws Exception {
        host.sh(NftSyntax.translate(family.ipFamily(), script));
    }

    private void write() throws Exception {
        testNetwork.node.call(() -> {
            reconciler.write();
            return null;
        });
    }

    /** Returns the responses from every kind of cluster address, by protocol and address. */
    private static Map<String, String> responses(EchoClient client) throws Exception {
        var targets =
                Map.of(
                        "node port", Map.entry(TestNetwork.NODE, SERVICE.nodePort()),
                        "host port", Map.entry(TestNetwork.NODE, HOST_PORT),
                        "Pod", Map.entry(P1, TestNetwork.TARGET_PORT),
                        "cluster IP", Map.entry(SERVICE.clusterAddress(), 80),
                        "load balancer", Map.entry(SERVICE.balancerAddress(), 80),
                        "external IP", Map.entry(SERVICE.externalAddress(), 80));
        var pending = new TreeMap<String, Future<String>>();
        try (var threads = Executors.newCachedThreadPool()) {
            pending.put(
                    "tcp bridge",
                    threads.submit(() ->
                            client.request("tcp", TestNetwork.BRIDGE, TestNetwork.TARGET_PORT)));
            for (var protocol : List.of("tcp", "udp")) {
                targets.forEach((name, target) ->
                        pending.put(
                                protocol + " " + name,
                                threads.submit(() ->
                                        client.request(
                                                protocol, target.getKey(), target.getValue()))));
            }
        }
        var all = new TreeMap<String, String>();
        for (var each : pending.entrySet()) {
            all.put(each.getKey(), each.getValue().get());
        }
        return all;
    }

    @Test
    void aLanHostReachesTheClusterOnlyIfExternalTrafficIsAllowed() throws Exception {
        var neighbour = new EchoClient(testNetwork.outside, "192.168.77.100");
        install(true);
        assertThat(responses(neighbour))
                .allSatisfy((_, response) -> assertThat(response).matches("[pn]1 .*"));

        install(false);

        assertThat(responses(neighbour.withShortTimeout()))
                .allSatisfy((_, response) ->
                        assertThat(response).isIn(EchoClient.TIME_OUT, EchoClient.REJECTED));
        assertThat(neighbour.request("tcp", TestNetwork.NODE, TestNetwork.TARGET_PORT))
                .as("the host's own servers")
                .startsWith("n1");
        for (var inside : List.of(testNetwork.node, testNetwork.pod)) {
            assertThat(responses(new EchoClient(inside, null)))
                    .allSatisfy((_, response) -> assertThat(response).matches("[pn]1 .*"));
        }
    }

    @Test
    void aLanHostCannotSpoofAPodSourceAddress() throws Exception {
        testNetwork.outside.sh("ip address add 10.211.0.200/32 dev lan");
        nft(
                testNetwork.p1,
                "nft 'table ip seen { counter spoofed {}; chain input { type filter hook input"
                        + " priority 0; ip saddr 10.211.0.200 counter name spoofed; }; }'");
        var neighbour = new EchoClient(testNetwork.outside, "10.211.0.200").withShortTimeout();
        Callable<String> seen =
                () ->
                        testNetwork.p1.call(() ->
                                new DirectPrivilegedHostAccess()
                                        .runNft(
                                                NftSyntax.translate(
                                                        family.ipFamily(),
                                                        "list counter ip seen spoofed")));
        install(false);

        neighbour.request("udp", P1, TestNetwork.TARGET_PORT);

        assertThat(seen.call()).contains("packets 0 ");
    }

    @Test
    void theHostReachesPortsAtLocalhostWithoutRouteLocalnet() throws Exception {
        testNetwork.node.sh("sysctl -qw net.ipv4.conf.pods.route_localnet=1");
        install(false);

        assertThat(
                        testNetwork.node.call(() ->
                                Files.readString(
                                        Path.of("/proc/sys/net/ipv4/conf/pods/route_localnet"))))
                .startsWith("0");
        var host = new EchoClient(testNetwork.node, null);
        for (var protocol : List.of("tcp", "udp")) {
            assertThat(host.request(protocol, "127.0.0.1", SERVICE.nodePort()))
                    .isEqualTo("p1 " + TestNetwork.BRIDGE);
            assertThat(host.request(protocol, otherAddress(), HOST_PORT))
                    .isEqualTo("p1 " + TestNetwork.BRIDGE);
            assertThat(host.request(protocol, "127.0.0.1", TestNetwork.TARGET_PORT))
                    .isEqualTo("n1 127.0.0.1");
        }
    }

    @Test
    void podsReachNeitherEachOtherNorTheHostByLinkLocalAddresses() throws Exception {
        assumeTrue(NftSyntax.isSupported(IpFamily.IPV6), "needs a kernel with IPv6");
        testNetwork.node.sh(
                "nft flush ruleset; sysctl -qw net.ipv6.conf.pods.disable_ipv6=0; ip address add"
                        + " fe80::1/64 dev pods nodad");
        testNetwork.p1.sh("ip address add fe80::11/64 dev eth0 nodad");
        testNetwork.pod.sh("ip address add fe80::99/64 dev eth0 nodad");
        var pod = new EchoClient(testNetwork.pod, null);
        var scope = "%" + testNetwork.pod.call(() -> NetworkInterface.getByName("eth0").getIndex());
        assertThat(pod.request("tcp", "fe80::11" + scope, TestNetwork.TARGET_PORT))
                .startsWith("p1");
        assertThat(pod.request("tcp", "fe80::1" + scope, TestNetwork.TARGET_PORT)).startsWith("n1");

        install(true);

        for (var target : List.of("fe80::11" + scope, "fe80::1" + scope)) {
            for (var protocol : List.of("tcp", "udp")) {
                assertThat(
                                pod.withShortTimeout()
                                        .request(protocol, target, TestNetwork.TARGET_PORT))
                        .isIn(EchoClient.TIME_OUT, EchoClient.REJECTED);
            }
        }
        assertThat(
                        new EchoClient(testNetwork.p1, null)
                                .request("tcp", "::1", TestNetwork.TARGET_PORT))
                .startsWith("p1");
    }

    @Test
    void restoresMasqueradingAndHostPortsAfterAFirewallReload() throws Exception {
        install(false);
        var losses = new Semaphore(0);
        try (var server = EchoServer.on(testNetwork.outside, "out", TestNetwork.TARGET_PORT);
                var probe =
                        testNetwork.node.call(
                                () -> NftTableProbe.open(family.ipFamily(), "kaptan"))) {
            assertThat(probe.isDropped()).isTrue();
            probe.start(() -> true, losses::release);

            testNetwork.node.sh("nft flush ruleset");
            losses.acquire();
            reconciler.invalidate();
            write();

            assertThat(probe.isDropped()).isTrue();
            assertThat(
                            new EchoClient(testNetwork.pod, null)
                                    .request("tcp", "192.168.77.100", TestNetwork.TARGET_PORT))
                    .isEqualTo("out " + TestNetwork.NODE);
            var host = new EchoClient(testNetwork.node, null);
            assertThat(host.request("tcp", "127.0.0.1", HOST_PORT)).startsWith("p1");
            assertThat(host.request("udp", otherAddress(), HOST_PORT)).startsWith("p1");
            assertThat(host.request("udp", "127.0.0.1", HOST_PORT)).isEqualTo(EchoClient.REJECTED);
            assertThat(
                            new EchoClient(testNetwork.p1, null)
                                    .request("tcp", TestNetwork.BRIDGE, HOST_PORT))
                    .startsWith("p1");
            assertThat(
                            new EchoClient(testNetwork.outside, null)
                                    .withShortTimeout()
                                    .request("tcp", TestNetwork.NODE, HOST_PORT))
                    .isEqualTo(EchoClient.TIME_OUT);
        }
    }

    /** The path's MTU cannot be discovered if a VPN drops ICMP. */
    @Test
    void aPodsSegmentsFitTheRouteOut() throws Exception {
        install(false);
        testNetwork.serve(testNetwork.outside, "out", 8099);
        nft(
                testNetwork.outside,
                """
                nft add table ip vpn
                nft add chain ip vpn in '{ type filter hook input priority 0; }'
                nft add rule ip vpn in tcp dport 8099 tcp option maxseg size gt 1260 drop
                """);
        testNetwork.node.sh("ip link set lan mtu 1300");
        try {
            boolean connected =
                    testNetwork.pod.call(() -> {
                        try (var socket = new Socket()) {
                            socket.connect(
                                    new InetSocketAddress(family.of("192.168.77.100"), 8099),
                                    10_000);
                            return socket.isConnected();
                        }
                    });
            assertThat(connected).isTrue();
        } finally {
            testNetwork.node.sh("ip link set lan mtu 1500");
        }
    }

    /** A clone has the host ports and the chosen node ports of its original. */
    @Test
    void anotherClusterTakesNoPortAtTheNodesOwnAddress() throws Exception {
        install(false);
        nft(
                testNetwork.node,
                """
                nft -f - <<END
                delete table ip engine
                table ip clone {
                  chain ports { fib daddr type local meta l4proto { tcp, udp } th dport { %d, %d } redirect to :%d; }
                  chain prerouting { type nat hook prerouting priority -100; jump ports; }
                  chain output { type nat hook output priority -100; jump ports; }
                }
                END
                """
                        .formatted(HOST_PORT, SERVICE.nodePort(), TestNetwork.TARGET_PORT));
        try {
            for (var host : List.of(testNetwork.node, testNetwork.pod)) {
                for (int port : List.of(HOST_PORT, SERVICE.nodePort())) {
                    assertThat(new EchoClient(host, null).request("tcp", TestNetwork.BRIDGE, port))
                            .startsWith("p1 ");
                }
            }
        } finally {
            nft(testNetwork.node, "nft delete table ip clone");
        }
    }
}
