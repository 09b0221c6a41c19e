package dev.kaptan.standalone.platform.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.helpers.net.SocketTable;
import dev.kaptan.linux.NamespaceSockets;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.http.ConnectionBudget;
import dev.kaptan.testing.FreePort;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Both sides are this host's network. RestrictedHostIT has two. */
@Timeout(60)
class PortRelayTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private static final int LIMIT = 80;

    @AutoClose private final NamespaceSockets sockets = NamespaceSockets.ofThisThread();
    @AutoClose private final ServerSocket server = new ServerSocket(0, 10, LOOPBACK);
    private final InetSocketAddress target = new InetSocketAddress(LOOPBACK, server.getLocalPort());
    private final InetSocketAddress port = new InetSocketAddress(LOOPBACK, FreePort.any());

    PortRelayTest() throws IOException {}

    private Closeable forward(
            String protocol, InetSocketAddress from, InetSocketAddress to, String... sourceRanges)
            throws IOException {
        var budget = new ConnectionBudget(() -> (long) LIMIT * ConnectionBudget.CONNECTION_BYTES);
        return new PortRelay(sockets, sockets, budget)
                .forward(protocol, from, to, null, PortRelay.admitting(List.of(sourceRanges)));
    }

    private Socket connect() throws IOException {
        return new Socket(LOOPBACK, port.getPort());
    }

    @Test
    void eachDirectionEndsSeparately() throws IOException {
        try (var _ = forward("TCP", port, target);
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
    @EnabledOnOs(OS.LINUX)
    void onlyClientsInTheSourceRangesPass() throws IOException {
        var admitted = InetAddress.ofLiteral("127.0.0.9");
        try (var _ = forward("tcp", port, target, "10.0.0.0/8", "127.0.0.9/32")) {
            assertReset();
            try (var client = new Socket(LOOPBACK, port.getPort(), admitted, 0);
                    var accepted = server.accept()) {
                client.getOutputStream().write(7);
                assertThat(accepted.getInputStream().read()).isEqualTo(7);
            }
        }
        try (var udp = new DatagramSocket(0, LOOPBACK);
                var _ =
                        forward(
                                "udp",
                                port,
                                (InetSocketAddress) udp.getLocalSocketAddress(),
                                "127.0.0.9/32");
                var other = new DatagramSocket(0, LOOPBACK);
                var client = new DatagramSocket(0, admitted)) {
            other.send(new DatagramPacket(new byte[] {1}, 1, port));
            client.send(new DatagramPacket(new byte[] {2}, 1, port));
            var first = new DatagramPacket(new byte[1], 1);
            udp.receive(first);
            assertThat(first.getData()).containsExactly(2);
        }
    }

    @Test
    void idleConnectionsLockNoClientOut() throws IOException {
        try (var open = new Cleanups()) {
            open.own(forward("tcp", port, target));
            var oldest = open.own(connect());
            var upstream = open.own(server.accept());
            for (int i = 0; i < 2 * LIMIT; i++) {
                open.own(connect()).getOutputStream().write(i);
                assertThat(open.own(server.accept()).getInputStream().read()).isEqualTo(i);
            }

            assertThatThrownBy(oldest.getInputStream()::read).isInstanceOf(SocketException.class);
            assertThatThrownBy(upstream.getInputStream()::read).isInstanceOf(SocketException.class);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void otherUsersAreOneClient() throws IOException {
        int uid = (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        var table = SocketTable.ofThisThread();
        try (var socket = new Socket(LOOPBACK, target.getPort())) {
            var client = socket.getLocalSocketAddress();
            var own = PortRelay.byUser(table, uid);
            var others = PortRelay.byUser(table, uid + 1);

            assertThat(own.of(target, client)).isNotEqualTo(own.of(port, client));
            assertThat(others.of(target, client))
                    .isEqualTo(others.of(port, new InetSocketAddress("127.0.0.9", 1)))
                    .isNotEqualTo(own.of(target, client));
        }
    }

    @Test
    void aRefusalResetsTheClient() throws IOException {
        server.close();
        try (var _ = forward("tcp", port, target)) {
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
        assertThatThrownBy(() -> forward("tcp", target, target)).isInstanceOf(BindException.class);
    }

    @Test
    void eachOfManyUdpClientsGetsItsOwnResponse() throws IOException {
        try (var echo = new DatagramSocket(0, LOOPBACK);
                var _ = forward("udp", port, (InetSocketAddress) echo.getLocalSocketAddress())) {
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
}
