package dev.kaptan.network.proxy;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The network of {@code service-traffic.tsv}: a node with two server Pods and a client Pod, a
 * second node that only routes and has its own Pod, and an external host that is the node's default
 * gateway.
 */
final class TestNetwork implements AutoCloseable {

    static final String NODE = "192.168.77.1";
    static final String BRIDGE = "10.211.0.1";
    static final int TARGET_PORT = 8080;

    private static final int CLIENTS = 24;

    private final String prefix = "kaptan" + ProcessHandle.current().pid();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    final TestFamily family;
    final NamespaceHost node;
    final NamespaceHost pod;
    final NamespaceHost p1;
    final NamespaceHost p2;
    final NamespaceHost otherNode;
    final NamespaceHost remote;
    final NamespaceHost remotePod;
    final NamespaceHost outside;

    TestNetwork(TestFamily family) throws Exception {
        this.family = family;
        node = host("node", CLIENTS);
        pod = host("c", CLIENTS);
        p1 = host("p1", CLIENTS);
        p2 = host("p2", 4);
        otherNode = host("node2", 1);
        remote = host("r1", 4);
        remotePod = host("c2", CLIENTS);
        outside = host("out", CLIENTS);

        lan();
        pods(node, "10.211.0");
        join(node, pod, "10.211.0", 99);
        join(node, p1, "10.211.0", 11);
        join(node, p2, "10.211.0", 12);
        pods(otherNode, "10.211.1");
        join(otherNode, remote, "10.211.1", 11);
        join(otherNode, remotePod, "10.211.1", 99);
        serve(node, "n1");
        serve(p1, "p1");
        serve(p2, "p2");
        serve(remote, "r1");
    }

    private NamespaceHost host(String name, int threads) throws IOException, InterruptedException {
        var host = new NamespaceHost(prefix + name, threads, family);
        open.push(host);
        return host;
    }

    private void serve(NamespaceHost host, String name) throws Exception {
        serve(host, name, TARGET_PORT);
    }

    void serve(NamespaceHost host, String name, int port) throws Exception {
        open.push(EchoServer.on(host, name, port));
    }

    private void lan() throws Exception {
        outside.sh(
                """
                ip link add lan type bridge
                sysctl -qw net.ipv4.ip_forward=0
                ip address add 192.168.77.100/24 dev lan
                ip address add 192.168.77.101/24 dev lan
                ip link set lan up
                ip link add to-node type veth peer name lan netns %s
                ip link add to-node2 type veth peer name lan netns %s
                ip link set to-node master lan up
                ip link set to-node2 master lan up
                """
                        .formatted(node.name(), otherNode.name()));
        node.sh(
                """
                ip address add 192.168.77.1/24 dev lan
                ip link set lan up
                ip route add 10.211.1.0/24 via 192.168.77.2
                ip route add default via 192.168.77.100
                """);
        otherNode.sh(
                """
                ip address add 192.168.77.2/24 dev lan
                ip link set lan up
                ip route add 10.211.0.0/24 via 192.168.77.1
                ip route add default via 192.168.77.100
                """);
        // Traffic on a node's default route goes nowhere.
        outside.sh(
                """
                ip route add 10.96.0.0/16 via 192.168.77.1
                ip route add 10.211.0.0/24 via 192.168.77.1
                ip route add 10.211.1.0/24 via 192.168.77.2
                ip route add 172.30.0.0/16 via 192.168.77.1
                """);
    }

    private static void pods(NamespaceHost node, String network) throws Exception {
        node.sh(
                """
                sysctl -qw net.ipv4.ip_forward=1 net.ipv4.icmp_ratelimit=0
                ip link add pods type bridge
                ip address add %s.1/24 dev pods
                ip link set pods up
                """
                        .formatted(network));
    }

    private static void join(NamespaceHost node, NamespaceHost pod, String network, int last)
            throws Exception {
        node.sh(
                """
                ip link add veth%2$d type veth peer name eth0 netns %1$s
                ip link set veth%2$d master pods up
                """
                        .formatted(pod.name(), last));
        pod.sh(
                """
                ip address add %1$s.%2$d/24 dev eth0
                ip link set eth0 up
                ip route add default via %1$s.1
                """
                        .formatted(network, last));
    }

    @Override
    public void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
