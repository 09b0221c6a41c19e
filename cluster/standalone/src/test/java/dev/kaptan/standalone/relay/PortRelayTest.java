package dev.kaptan.standalone.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.linux.NamespaceSockets;
import dev.kaptan.linux.SocketTable.Listener;
import dev.kaptan.testing.FreePort;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;

/** Both sides are this host's network. RestrictedHostIT has two. */
@Timeout(60)
class PortRelayTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    @AutoClose private final NamespaceSockets sockets = NamespaceSockets.ofThisThread();
    @AutoClose private final ServerSocket server = new ServerSocket(0, 10, LOOPBACK);
    private final InetSocketAddress target = new InetSocketAddress(LOOPBACK, server.getLocalPort());
    private final InetSocketAddress port = new InetSocketAddress(LOOPBACK, FreePort.any());

    PortRelayTest() throws IOException {}

    private PortRelay relay(int maxConnections) {
        return new PortRelay(sockets, sockets, maxConnections);
    }

    private Socket connect() throws IOException {
        return new Socket(LOOPBACK, port.getPort());
    }

    @Test
    void eachDirectionEndsSeparately() throws IOException {
        try (var _ = relay(1).forward("TCP", port, target);
                var client = connect();
                var accepted = server.accept()) {
            client.getOutputStream().write("request".getBytes(UTF_8));
            client.shutdownOutput();
            assertThat(accepted.getInputStream().readAllBytes())
                    .asString(UTF_8)
                    .isEqualTo("request");
            accepted.getOutputStream().write("response".getBytes(UTF_8));
            accepted.shutdownOutput();
            assertThat(client.getInputStream()).hasContent("response");
        }
    }

    @Test
    void aRefusalAndTheLimitResetTheClient() throws IOException {
        try (var _ = relay(1).forward("tcp", port, target);
                var first = connect();
                var accepted = server.accept()) {
            assertReset();
        }
        server.close();
        try (var _ = relay(1).forward("tcp", port, target)) {
            assertReset();
        }
    }

    private void assertReset() {
        assertThatThrownBy(
                        () -> {
                            try (var client = connect()) {
                                client.getInputStream().read();
                            }
                        })
                .isInstanceOf(SocketException.class)
                .hasMessageContaining("reset");
    }

    @Test
    void aTakenPortIsReported() {
        assertThatThrownBy(() -> relay(1).forward("tcp", target, target))
                .isInstanceOf(BindException.class);
    }

    @Test
    void eachOfManyUdpClientsGetsItsOwnResponse() throws IOException {
        try (var echo = new DatagramSocket(0, LOOPBACK);
                var _ =
                        relay(200)
                                .forward(
                                        "udp",
                                        port,
                                        (InetSocketAddress) echo.getLocalSocketAddress())) {
            for (int i = 0; i < 300; i++) {
                try (var client = new DatagramSocket()) {
                    var text = "x".repeat(i * 100 + 1);
                    client.send(new DatagramPacket(text.getBytes(UTF_8), text.length(), port));
                    echo.send(receive(echo));
                    assertThat(receive(client).getLength()).isEqualTo(text.length());
                }
            }
        }
    }

    private static DatagramPacket receive(DatagramSocket socket) throws IOException {
        var packet = new DatagramPacket(new byte[65_535], 65_535);
        socket.setSoTimeout(30_000);
        socket.receive(packet);
        return packet;
    }

    @Test
    void theHostsServersAreImportedOnlyOnLoopback() {
        var servers =
                List.of(tcp("0.0.0.0", 1), tcp("::", 2), tcp("127.0.0.53", 3), tcp("192.0.2.1", 4));

        assertThat(HostPortImporter.onLoopback(servers))
                .containsExactlyInAnyOrder(
                        tcp("127.0.0.1", 1),
                        tcp("127.0.0.1", 2),
                        tcp("::1", 2),
                        tcp("127.0.0.53", 3));
    }

    private static Listener tcp(String address, int port) {
        return new Listener("tcp", InetAddress.ofLiteral(address), port);
    }
}
