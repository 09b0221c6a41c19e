package dev.kaptan.network.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.proxy.DirectPrivilegedHostAccess;
import dev.kaptan.network.proxy.EchoClient;
import dev.kaptan.network.proxy.EchoServer;
import dev.kaptan.network.proxy.NamespaceHost;
import dev.kaptan.network.proxy.NftSyntax;
import dev.kaptan.network.proxy.RequiresNetworkNamespaces;
import dev.kaptan.network.proxy.TestFamily;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** Sends real packets between Pods on two hosts that are separated by a router. */
@RequiresNetworkNamespaces
@ParameterizedClass(name = "{0} in {1}")
@CsvSource({"IPV4, IPV4", "IPV6, IPV4", "IPV6, IPV6"})
class TunnelTrafficTest {

    private static final String PODS = "10.211.0.0/16";
    private static final String TABLE = "kaptan_test";
    private static final int PORT = 8080;

    private final String prefix = "kaptan" + ProcessHandle.current().pid();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @Parameter(0)
    TestFamily pods;

    @Parameter(1)
    TestFamily underlay;

    private NamespaceHost router;
    private PodHost first;
    private PodHost second;

    /** A host with one Pod, whose container engine masquerades outgoing traffic. */
    private final class PodHost {
        final NamespaceHost host;
        final NamespaceHost pod;
        final String range;
        String address;
        HostRouteProgrammer links =
                new HostRouteProgrammer(new DirectPrivilegedHostAccess(), TABLE, pods.of(PODS));

        PodHost(String name, int number, String network) throws Exception {
            host = host(name, underlay);
            pod = host(name + "p", pods);
            range = pods.of("10.211.%d.0/24".formatted(number));
            address = underlay.of(network + ".1");
            router.sh(
                    """
                    ip link add %1$s type veth peer name lan netns %2$s
                    ip address add %3$s.254/24 dev %1$s
                    ip link set %1$s up
                    """
                            .formatted(name, host.name(), network));
            host.sh(
                    """
                    sysctl -qw net.ipv4.ip_forward=1
                    ip address add %1$s.1/24 dev lan
                    ip link set lan up
                    ip route add default via %1$s.254
                    """
                            .formatted(network));
            host.sh(
                    pods.of(
                            """
                            sysctl -qw net.ipv4.ip_forward=1
                            ip link add pods type bridge
                            ip address add 10.211.0.1/16 dev pods
                            ip link set pods up
                            sysctl -qw net.ipv4.conf.pods.proxy_arp=1 net.ipv4.neigh.pods.proxy_delay=1
                            ip link add pod type veth peer name eth0 netns %s
                            ip link set pod master pods up
                            """
                                    .formatted(pod.name())));
            host.sh(
                    pods.of(
                            NftSyntax.translate(
                                    pods.ipFamily(),
                                    """
                                    nft add table ip engine
                                    nft 'add chain ip engine out { type nat hook postrouting priority srcnat; }'
                                    nft add rule ip engine out ip saddr 10.211.0.0/16 oifname != pods masquerade
                                    """)));
            // IPv6 has no proxy ARP, so only the gateway is on a Pod's link.
            pod.sh(
                    """
                    ip address add 10.211.%d.11/%d dev eth0
                    ip link set eth0 up
                    ip route add default via 10.211.0.1 dev eth0 onlink
                    """
                            .formatted(number, pods.ipFamily().select(16, 32)));
            open.push(EchoServer.on(pod, name, PORT));
        }

        String podAddress() {
            return IpPrefix.parse(range).at(11).toString();
        }

        Map<String, String> apply(PodNetworkMode mode, PodHost other) throws Exception {
            return host.call(() -> {
                // The JDK lists only the IPv6 addresses of the process's own namespace.
                var network =
                        underlay == TestFamily.IPV4
                                ? LocalSubnet.of(address)
                                : new LocalSubnet(address + "/64", 1500);
                return links.apply(
                        PodRoutePlan.plan(
                                new RemotePodCidrs(Map.of(other.range, other.address)),
                                mode,
                                network,
                                VxlanTunnel.of(
                                        TABLE, pods.of(PODS), address, range, network.mtu())));
            });
        }

        boolean hasTunnel() throws Exception {
            return host.call(() ->
                    new DirectPrivilegedHostAccess()
                            .run(
                                    List.of(
                                            "ip",
                                            "link",
                                            "show",
                                            VxlanTunnel.device(TABLE, pods.ipFamily()))));
        }
    }

    private NamespaceHost host(String name, TestFamily family) throws Exception {
        var host = new NamespaceHost(prefix + name, 4, family);
        open.push(host);
        return host;
    }

    @BeforeEach
    void start() throws Exception {
        router = host("router", underlay);
        router.sh("sysctl -qw net.ipv4.ip_forward=1");
        first = new PodHost("one", 0, "192.0.2");
        second = new PodHost("two", 1, "198.51.100");
    }

    @AfterEach
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private void connectHosts(PodNetworkMode mode) throws Exception {
        assertThat(first.apply(mode, second)).isEmpty();
        assertThat(second.apply(mode, first)).isEmpty();
    }

    private static String request(NamespaceHost from, PodHost to) throws Exception {
        return new EchoClient(from, null).request("tcp", to.podAddress(), PORT);
    }

    @Test
    void podsAndHostsUseRoutableSourceAddresses() throws Exception {
        connectHosts(PodNetworkMode.AUTO);
        assertThat(request(first.pod, second)).isEqualTo("two 10.211.0.11");
        assertThat(request(second.pod, first)).isEqualTo("one 10.211.1.11");
        assertThat(request(first.host, second)).isEqualTo("two 10.211.0.255");
        assertThat(new EchoClient(first.pod, null).request("udp", second.podAddress(), PORT))
                .isEqualTo("two 10.211.0.11");
    }

    /** The tunnel's MTU is 50 bytes smaller than the Pods' MTU. */
    @Test
    void fullSizePacketsArrive() throws Exception {
        connectHosts(PodNetworkMode.AUTO);
        int size = 3_000_000;
        try (var server = second.pod.call(() -> new ServerSocket(PORT + 1))) {
            Thread.ofPlatform()
                    .daemon()
                    .start(() -> {
                        try (var client = server.accept()) {
                            client.getOutputStream().write(new byte[size]);
                        } catch (java.io.IOException e) {
                            // the reader then receives less than it expects
                        }
                    });
            int read =
                    first.pod.call(() -> {
                        try (var socket = new Socket()) {
                            socket.connect(
                                    new InetSocketAddress(second.podAddress(), PORT + 1), 30_000);
                            socket.setSoTimeout(30_000);
                            return socket.getInputStream().readAllBytes().length;
                        }
                    });
            assertThat(read).isEqualTo(size);
        }
    }

    @Test
    void aModeChangeAppliesInTheNextSync() throws Exception {
        connectHosts(PodNetworkMode.AUTO);
        if (pods != underlay) {
            try (var socket = first.pod.call(DatagramSocket::new)) {
                var tunnel = new InetSocketAddress(second.address, VxlanTunnel.PORT);
                assertThatThrownBy(() -> socket.send(new DatagramPacket(new byte[1], 1, tunnel)))
                        .as("a Pod has no route to hosts of the other family")
                        .isInstanceOf(SocketException.class);
            }
            return;
        }
        var pretended =
                VxlanTunnel.of(
                        "inner", pods.of(PODS), first.podAddress(), pods.of("10.211.7.0/24"), 1500);
        first.pod.call(() -> {
            var host = new DirectPrivilegedHostAccess();
            for (var command :
                    List.of(pretended.create(), pretended.address(), pretended.linkUp())) {
                assertThat(host.run(command)).isTrue();
            }
            for (var command : pretended.entries(second.address)) {
                assertThat(host.run(command)).isTrue();
            }
            return null;
        });
        first.pod.sh(
                "ip route add %s %s"
                        .formatted(
                                second.range, String.join(" ", pretended.nextHop(second.address))));

        try (var socket = second.pod.call(() -> new DatagramSocket(PORT + 2))) {
            assertThat(arrives(first.pod, socket)).isFalse();

            first.host.sh(
                    "nft flush chain %s %s to_tunnel_port"
                            .formatted(
                                    pods.ipFamily().select("ip", "ip6"),
                                    InterHostNftTable.forCluster(TABLE, pods.of(PODS)).name()));
            boolean arrived = false;
            for (int i = 0; i < 30 && !arrived; i++) {
                arrived = arrives(first.pod, socket);
            }
            assertThat(arrived).as("without the rule").isTrue();
        }
    }

    private boolean arrives(NamespaceHost sender, DatagramSocket socket) throws Exception {
        sender.call(() -> {
            try (var own = new DatagramSocket()) {
                var target = InetAddress.getByName(second.podAddress());
                own.send(new DatagramPacket(new byte[1], 1, target, PORT + 2));
            }
            return null;
        });
        socket.setSoTimeout(1_000);
        try {
            socket.receive(new DatagramPacket(new byte[10], 10));
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }
}
