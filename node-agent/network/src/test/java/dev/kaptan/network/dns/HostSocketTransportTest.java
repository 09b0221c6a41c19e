package dev.kaptan.network.dns;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

class HostSocketTransportTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final byte[] QUERY = {1, 2, 3};

    @AutoClose
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    HostSocketTransportTest() throws IOException {}

    @Test
    void aTcpResponseMayHaveTheMaximumLength() throws IOException {
        var message = new byte[0xffff];
        new Random(1).nextBytes(message);
        var response = send(TIMEOUT);

        respond(message.length, message);

        assertThat(response).succeedsWithin(TIMEOUT).isEqualTo(message);
    }

    @Test
    void anIncompleteResponseFails() throws IOException {
        var response = send(TIMEOUT);

        respond(100, new byte[99]);

        assertThat(response)
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(EOFException.class);
    }

    @Test
    void aSilentServerTimesOut() {
        assertThat(send(Duration.ofMillis(50)))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(SocketTimeoutException.class);
    }

    private CompletableFuture<byte[]> send(Duration timeout) {
        var client = new HostSocketTransport().createOrGetTcpClient();
        var address = (InetSocketAddress) server.getLocalSocketAddress();
        return CompletableFuture.completedFuture(QUERY)
                .thenComposeAsync(
                        query -> client.sendAndReceiveTcp(null, address, null, query, timeout),
                        Thread::startVirtualThread);
    }

    private void respond(int length, byte[] message) throws IOException {
        server.setSoTimeout((int) TIMEOUT.toMillis());
        try (var connection = server.accept()) {
            assertThat(connection.getInputStream().readNBytes(5)).containsExactly(0, 3, 1, 2, 3);
            var out = new DataOutputStream(connection.getOutputStream());
            out.writeShort(length);
            out.write(message);
        }
    }
}
