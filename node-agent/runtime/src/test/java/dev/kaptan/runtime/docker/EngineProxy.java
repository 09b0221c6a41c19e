package dev.kaptan.runtime.docker;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A proxy between a runtime and the engine that can simulate an engine crash. */
final class EngineProxy implements AutoCloseable {

    private final Path socket;
    private final Path engine;
    private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();
    private volatile ServerSocketChannel server;
    private volatile Thread accepting;

    EngineProxy(Path socket, String dockerHost) throws IOException {
        this.socket = socket;
        this.engine = Path.of(dockerHost.substring("unix://".length()));
        start();
    }

    String dockerHost() {
        return "unix://" + socket;
    }

    void start() throws IOException {
        Files.deleteIfExists(socket);
        var opened = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        opened.bind(UnixDomainSocketAddress.of(socket));
        server = opened;
        accepting = Thread.startVirtualThread(() -> accept(opened));
    }

    void kill() throws IOException {
        server.close();
        try {
            // it may still accept a connection, which must be closed with the others
            accepting.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        for (SocketChannel connection : connections) {
            connection.close();
        }
        connections.clear();
    }

    private void accept(ServerSocketChannel opened) {
        try {
            while (true) {
                SocketChannel client = opened.accept();
                SocketChannel upstream = SocketChannel.open(UnixDomainSocketAddress.of(engine));
                connections.add(client);
                connections.add(upstream);
                Thread.startVirtualThread(() -> pump(client, upstream));
                Thread.startVirtualThread(() -> pump(upstream, client));
            }
        } catch (IOException e) {
            return; // killed
        }
    }

    private static void pump(SocketChannel from, SocketChannel to) {
        ByteBuffer buffer = ByteBuffer.allocate(16 * 1024);
        try {
            while (from.read(buffer) >= 0) {
                buffer.flip();
                while (buffer.hasRemaining()) {
                    to.write(buffer);
                }
                buffer.clear();
            }
            to.shutdownOutput();
        } catch (IOException e) {
            return; // either side has disconnected
        }
    }

    @Override
    public void close() throws IOException {
        kill();
    }
}
