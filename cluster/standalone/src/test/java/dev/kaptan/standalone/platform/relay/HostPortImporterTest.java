package dev.kaptan.standalone.platform.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.SocketTable.Listener;
import dev.kaptan.linux.Rootless;
import dev.kaptan.standalone.platform.relay.HostPortImporter.Import;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

class HostPortImporterTest {

    private static final InetAddress HOST = InetAddress.ofLiteral("192.0.2.1");

    private static Listener tcp(String address, int port) {
        return new Listener("tcp", InetAddress.ofLiteral(address), port);
    }

    @Test
    void podsReachOnlyTheServersOnAllAddresses() {
        var servers =
                List.of(tcp("0.0.0.0", 1), tcp("::", 2), tcp("127.0.0.53", 3), tcp("192.0.2.1", 4));

        assertThat(HostPortImporter.plan(servers, HOST, Set.of()))
                .extracting(Import::inCluster)
                .containsExactlyInAnyOrder(
                        tcp("127.0.0.1", 1),
                        tcp(Rootless.HOST_ADDRESS, 1),
                        tcp("127.0.0.1", 2),
                        tcp("::1", 2),
                        tcp(Rootless.HOST_ADDRESS, 2),
                        tcp("127.0.0.53", 3));
    }

    @Test
    void podsNeverComeFromLocalhost() {
        var servers = List.of(tcp("0.0.0.0", 1));
        var forPods = tcp(Rootless.HOST_ADDRESS, 1);

        assertThat(HostPortImporter.plan(servers, HOST, Set.of()))
                .contains(new Import(forPods, HOST, null));
        assertThat(HostPortImporter.plan(servers, null, Set.of()))
                .contains(
                        new Import(
                                forPods,
                                InetAddress.ofLiteral("127.0.0.1"),
                                InetAddress.ofLiteral("127.0.78.2")));
    }

    @Test
    void manyNewServersDisplaceNoImport() {
        var current = HostPortImporter.plan(List.of(tcp("127.0.0.1", 5000)), HOST, Set.of());
        var servers = IntStream.rangeClosed(1, 5000).mapToObj(port -> tcp("127.0.0.1", port));

        assertThat(HostPortImporter.plan(servers.toList(), HOST, current))
                .hasSize(HostPortImporter.MAX_IMPORTS)
                .containsAll(current);
    }
}
