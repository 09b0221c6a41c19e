package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A DNS server that runs in its own process and listens on loopback.
 *
 * @param port its UDP port
 */
record DnsServerProcess(String name, Process process, int port) implements AutoCloseable {

    /** The parts of kubeadm's Corefile that handle cluster names, with the cache on for them. */
    private static final String COREFILE =
            """
            .:%d {
                bind 127.0.0.1
                errors
                kubernetes cluster.local in-addr.arpa ip6.arpa {
                    endpoint %s
                    pods insecure
                    ttl 30
                }
                cache 30
                loadbalance
            }
            """;

    /**
     * Starts Kaptan's DNS server with the Services of an API server.
     *
     * @param api the API server's address
     */
    static DnsServerProcess kaptan(String api) throws IOException {
        var process =
                new ProcessBuilder(ChildJvm.command(NodeDnsProcess.class, api))
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        int port = Integer.parseInt(ChildJvm.readLineAfter(process, NodeDnsProcess.READY));
        return new DnsServerProcess("kaptan", process, port);
    }

    /** Starts CoreDNS with the Services of an API server. */
    static DnsServerProcess coreDns(Path program, String api, Path corefile) throws IOException {
        int port = freePort();
        Files.writeString(corefile, COREFILE.formatted(port, api));
        var process =
                new ProcessBuilder(program.toString(), "-quiet", "-conf", corefile.toString())
                        .inheritIO()
                        .start();
        return new DnsServerProcess("CoreDNS", process, port);
    }

    /** CoreDNS also listens on TCP, where an earlier benchmark may have left many ports in use. */
    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    double cpuSeconds() {
        return new ProcessUsage(process.pid()).cpuSeconds();
    }

    @Override
    public void close() {
        process.destroy();
    }
}
