package dev.kaptan.network.dns;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Takes questions by TCP, each behind its length (RFC 7766). */
final class DnsTcpServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DnsTcpServer.class);

    private static final int AT_ONCE = 500;
    private static final int OF_ONE_CLIENT = 30;
    private static final int LARGEST = 65_535;
    private static final long AFTER_FAILURE_NANOS = 10_000_000;

    private final DnsQueryHandler questions;
    private final ServerSocket server;
    private final Duration patience;
    private final ClientConcurrencyLimiter turns = new ClientConcurrencyLimiter(AT_ONCE, OF_ONE_CLIENT);

    /** Since when each client is at its question, by {@link System#nanoTime()}. */
    private final Map<Socket, Long> open = new ConcurrentHashMap<>();

    /**
     * @param patience for one question: until it is there, and its answer is taken
     */
    DnsTcpServer(DnsQueryHandler questions, ServerSocket server, Duration patience) {
        this.questions = questions;
        this.server = server;
        this.patience = patience;
    }

    /** Goes on until it is closed. */
    void accept() {
        while (!server.isClosed()) {
            try {
                server.setSoTimeout(open.isEmpty() ? 0 : (int) patience.dividedBy(4).toMillis());
                take(server.accept());
            } catch (SocketTimeoutException e) {
                // time for a look at the others
            } catch (IOException e) {
                LOG.debug("no DNS connection: {}", e.toString());
                LockSupport.parkNanos(AFTER_FAILURE_NANOS); // without files it fails at once
            }
            endSlow();
        }
    }

    private void take(Socket client) throws IOException {
        var address = client.getInetAddress();
        if (turns.take(address)) {
            open.put(client, System.nanoTime());
            Thread.ofVirtual().start(() -> serve(client, address));
        } else {
            client.close();
        }
    }

    /** A timeout of the socket would not do: a byte now and then keeps a connection for ever. */
    private void endSlow() {
        long now = System.nanoTime();
        open.forEach((client, since) -> {
            if (now - since > patience.toNanos()) {
                try {
                    client.close();
                } catch (IOException e) {
                    LOG.trace("a DNS connection ends: {}", e.toString());
                }
            }
        });
    }

    private void serve(Socket client, InetAddress address) {
        try (client) {
            var input = new DataInputStream(new BufferedInputStream(client.getInputStream()));
            for (int length = input.readUnsignedShort(); ; length = input.readUnsignedShort()) {
                var query = DnsQueryHandler.read(input.readNBytes(length));
                var answer = DnsListener.fitting(questions.answer(query, address, true), LARGEST);
                client.getOutputStream()
                        .write(
                                ByteBuffer.allocate(2 + answer.length)
                                        .putShort((short) answer.length)
                                        .put(answer)
                                        .array());
                open.replace(client, System.nanoTime());
            }
        } catch (IOException | RuntimeException e) {
            LOG.trace("a DNS connection ends: {}", e.toString());
        } finally {
            open.remove(client);
            turns.giveBack(address);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (var client : open.keySet()) {
            client.close();
        }
    }
}
