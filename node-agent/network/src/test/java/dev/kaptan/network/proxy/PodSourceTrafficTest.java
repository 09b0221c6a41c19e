package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tests with real packets that a Pod can send only with its own addresses. */
@RequiresNetworkNamespaces
@Timeout(300)
@ParameterizedClass
@EnumSource(TestFamily.class)
class PodSourceTrafficTest {

    private static final String POD = "10.211.0.99";
    private static final String P1 = "10.211.0.11";
    private static final String P2 = "10.211.0.12";
    private static final String P1_MAC = "02:00:00:00:00:11";
    private static final int PORT = 8099;

    private static TestNetwork network;

    @Parameter TestFamily family;

    @BeforeParameterizedClassInvocation
    static void setUp(TestFamily family) throws Exception {
        network = new TestNetwork(family);
        network.p1.sh("ip link set eth0 address " + P1_MAC);
        network.pod.sh(
                "ip address add %s dev lo; sysctl -qw net.ipv4.conf.eth0.arp_announce=2"
                        .formatted(P2));
    }

    @AfterParameterizedClassInvocation
    static void tearDown() throws Exception {
        network.close();
    }

    private PodSourceGuard guard(PrivilegedHostAccess host) {
        return new PodSourceGuard(host, "kaptan", family.of("10.211.0.0/16"));
    }

    private void bind(PodSourceGuard guard, String... addresses) throws Exception {
        for (var address : addresses) {
            network.node.call(() -> {
                guard.bind("sandbox", List.of(family.of(address)));
                return null;
            });
        }
    }

    private PodSourceGuard guarded() throws Exception {
        var guard = guard(new DirectPrivilegedHostAccess());
        bind(guard, P1, POD);
        return guard;
    }

    private static void flushRules() throws Exception {
        network.node.sh("nft flush ruleset");
    }

    /** Sends from the source and then from the Pod's own address, and returns what came first. */
    private String firstSender(String source) throws Exception {
        network.pod.sh("ip neighbour replace %s lladdr %s dev eth0".formatted(P1, P1_MAC));
        try (var server = network.p1.call(() -> new DatagramSocket(PORT))) {
            send(network.pod, source, P1);
            send(network.pod, POD, P1);
            var packet = new DatagramPacket(new byte[1], 1);
            server.setSoTimeout(30_000);
            server.receive(packet);
            return TestFamily.original(packet.getAddress());
        }
    }

    private void send(NamespaceHost host, String source, String target) throws Exception {
        host.call(() -> {
            try (var socket = new DatagramSocket(0, InetAddress.getByName(family.of(source)))) {
                socket.send(
                        new DatagramPacket(
                                new byte[1], 1, InetAddress.getByName(family.of(target)), PORT));
            }
            return null;
        });
    }

    private static String output(NamespaceHost host, String command) throws Exception {
        return host.call(() ->
                new DirectPrivilegedHostAccess()
                        .output(List.of(host.family().of(command).split(" "))));
    }

    @Test
    void aPodCannotSendFromAnothersAddressAlsoAfterARestartOrAFirewallReload() throws Exception {
        flushRules();
        assertThat(firstSender(P2)).as("without rules").isEqualTo(P2);

        var guard = guarded();
        assertThat(firstSender(P2)).isEqualTo(POD);

        bind(guard(new DirectPrivilegedHostAccess()), P1);
        assertThat(firstSender(P2)).as("while the next agent starts").isEqualTo(POD);

        flushRules();
        network.node.call(() -> {
            guard.restore();
            return null;
        });
        assertThat(firstSender(P2)).isEqualTo(POD);
    }

    @Test
    void podsStillFindEachOtherAndTheirHost() throws Exception {
        flushRules();
        // The host has the MAC address of the address's last owner.
        network.node.sh(
                "ip neighbour replace %s lladdr 02:00:00:00:00:77 dev pods nud reachable"
                        .formatted(POD));
        guarded();
        assertThat(firstSender(P2)).isEqualTo(POD);
        network.node.sh("ip neighbour flush dev pods");
        network.pod.sh("ip neighbour flush dev eth0 nud all");
        network.p1.sh("ip neighbour flush dev eth0");

        var client = new EchoClient(network.pod, POD);
        assertThat(client.request("tcp", P1, TestNetwork.TARGET_PORT)).isEqualTo("p1 " + POD);
        assertThat(client.request("udp", TestNetwork.BRIDGE, TestNetwork.TARGET_PORT))
                .isEqualTo("n1 " + POD);
        assertThat(client.request("tcp", "10.211.1.11", TestNetwork.TARGET_PORT))
                .isEqualTo("r1 " + POD);
    }

    /** A proxy's advertisement comes from an allowed address, and only its target is false. */
    @Test
    void aPodCannotClaimAnothersAddressByArpOrNeighborDiscovery() throws Exception {
        var claimed = "10.211.0.50";
        network.pod.sh(
                family == TestFamily.IPV4
                        ? "ip address add %s dev lo".formatted(claimed)
                        : """
                        sysctl -qw net.ipv6.conf.eth0.forwarding=1 net.ipv6.conf.eth0.proxy_ndp=1
                        sysctl -qw net.ipv6.neigh.eth0.proxy_delay=0
                        ip neighbour add proxy %s dev eth0
                        """
                                .formatted(claimed));
        flushRules();
        guarded();
        send(network.p1, P1, claimed);
        assertThat(firstSender(POD)).isEqualTo(POD);
        assertThat(output(network.p1, "ip neighbour show " + claimed)).doesNotContain("lladdr");

        flushRules();
        network.p1.sh("ip neighbour flush dev eth0");
        send(network.p1, P1, claimed);
        assertThat(firstSender(POD)).isEqualTo(POD);
        assertThat(output(network.p1, "ip neighbour show " + claimed))
                .as("without rules")
                .contains("lladdr");
    }

    @Test
    void aPodCannotDrawAnothersFramesWithItsMacAddress() throws Exception {
        flushRules();
        guarded();
        var own = output(network.pod, "ip -brief link show eth0").split(" +")[2];
        network.pod.sh("ip link set eth0 address " + P1_MAC);
        try {
            send(network.pod, POD, TestNetwork.BRIDGE);

            assertThat(output(network.node, "bridge fdb show br pods"))
                    .contains(P1_MAC + " dev veth11");
        } finally {
            network.pod.sh("ip link set eth0 address " + own);
        }
    }

    @Test
    void removesTheChainsOfDeletedPortsAndItsTable() throws Exception {
        flushRules();
        guarded();
        var stale = new StringBuilder();
        for (int port = 9000; port < 9100; port++) {
            stale.append(new PodPortChain(port, "020000000001", List.of()).create("bridge kaptan"));
        }
        network.node.call(() -> new DirectPrivilegedHostAccess().runNft(stale.toString()));

        bind(guard(new DirectPrivilegedHostAccess()), P1);

        assertThat(output(network.node, "nft list ruleset")).doesNotContain("port_90");
        assertThat(firstSender(P2)).isEqualTo(POD);
        network.node.call(() -> {
            PodSourceGuard.remove(new DirectPrivilegedHostAccess(), "kaptan");
            return null;
        });
        assertThat(output(network.node, "nft list ruleset")).isEmpty();
    }

    @Test
    void aFailureStopsAPodOnlyOnAHostThatCanFilterBridges() throws Exception {
        var failing = new AtomicBoolean(true);
        var guard =
                guard(
                        new PrivilegedHostAccess() {
                            @Override
                            public String runNft(String script) throws IOException {
                                if (failing.get()) {
                                    throw new IOException("Operation not supported");
                                }
                                return "";
                            }

                            @Override
                            public String output(List<String> command) {
                                return null;
                            }

                            @Override
                            public void setKernelFlag(Path file, boolean on) {}
                        });
        flushRules();
        bind(guard, P1);
        assertThat(guard.isUnsupported()).isTrue();
        failing.set(false);
        bind(guard, POD);
        assertThat(guard.isUnsupported()).isFalse();

        failing.set(true);
        assertThatThrownBy(() ->
                        network.node.call(() -> {
                            guard.bind("another", List.of(family.of(P1)));
                            return null;
                        }))
                .hasMessage("Operation not supported");
    }
}
