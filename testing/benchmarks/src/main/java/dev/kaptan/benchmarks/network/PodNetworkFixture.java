package dev.kaptan.benchmarks.network;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A simulated host with a bridge, a client Pod and a server Pod. The server Pod has all endpoint
 * addresses of the first sample Service.
 */
final class PodNetworkFixture implements AutoCloseable {

    private static final String GATEWAY = "198.18.255.1";
    private static final String CLIENT = "198.18.255.2";

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final NetworkNamespaceHost host = open(NetworkNamespaceHost.create("host"));
    private final Process client;

    PodNetworkFixture() throws IOException, InterruptedException {
        host.sh(
                """
                sysctl -qw net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
                ip link add pods type bridge
                ip address add %s/16 dev pods
                ip link set pods up
                """
                        .formatted(GATEWAY));
        var server = pod("server", SampleServices.endpoint(0, 0), SampleServices.endpoint(0, 1));
        start(server, PodTrafficServer.class, Integer.toString(SampleServices.TARGET_PORT));
        client = start(pod("client", CLIENT), PodTrafficClient.class);
    }

    private <T extends AutoCloseable> T open(T part) {
        open.push(part);
        return part;
    }

    NetworkNamespaceHost host() {
        return host;
    }

    private NetworkNamespaceHost pod(String name, String... addresses)
            throws IOException, InterruptedException {
        var pod = open(NetworkNamespaceHost.create(name));
        host.sh(
                """
                ip link add %1$s type veth peer name eth0 netns %2$s
                ip link set %1$s master pods up
                """
                        .formatted(name, pod.name()));
        for (var address : addresses) {
            pod.sh("ip address add " + address + "/16 dev eth0");
        }
        pod.sh("ip link set eth0 up\nip route add default via " + GATEWAY);
        return pod;
    }

    private Process start(NetworkNamespaceHost pod, Class<?> main, String... args)
            throws IOException {
        var process =
                new ProcessBuilder(pod.inNamespace(ChildJvm.command(main, args)))
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        open(process::destroy);
        return process;
    }

    /** Makes the client Pod send traffic for {@code millis}, and returns the rate per second. */
    double rate(TrafficPattern traffic, String address, int port, long millis) throws IOException {
        var commands = new PrintWriter(client.outputWriter(), true);
        commands.println(traffic.name() + " " + address + " " + port + " " + millis);
        var line = client.inputReader().readLine();
        if (line == null) {
            throw new IOException("the client has failed");
        }
        return Double.parseDouble(line);
    }

    @Override
    public void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
