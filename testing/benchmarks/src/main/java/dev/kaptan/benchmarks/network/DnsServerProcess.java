package dev.kaptan.benchmarks.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A DNS server that runs in its own process and listens on loopback.
 *
 * @param port its UDP port
 */
record DnsServerProcess(String name, Process process, int port) implements AutoCloseable {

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

    /**
     * Starts dnsmasq with the sample Services' names in a hosts file.
     *
     * @param program the name or path of dnsmasq
     */
    static DnsServerProcess dnsmasq(String program, SampleServices services, Path directory)
            throws IOException {
        var hosts =
                IntStream.range(0, services.count())
                        .mapToObj(
                                i -> SampleServices.address(i) + " " + SampleServices.domainName(i))
                        .collect(Collectors.joining("\n", "", "\n"));
        var file = Files.write(directory.resolve("hosts"), hosts.getBytes(UTF_8));
        int port = freePort();
        var process =
                new ProcessBuilder(
                                program,
                                "--keep-in-foreground",
                                "--conf-file=/dev/null",
                                "--pid-file=",
                                "--user=" + System.getProperty("user.name"),
                                "--no-resolv",
                                "--no-hosts",
                                "--addn-hosts=" + file,
                                "--listen-address=127.0.0.1",
                                "--bind-interfaces",
                                "--port=" + port)
                        .inheritIO()
                        .start();
        return new DnsServerProcess("dnsmasq", process, port);
    }

    private static int freePort() throws IOException {
        try (var socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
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
