package dev.kaptan.runtime.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** A stub engine that serves each connection with a given handler. */
public final class StubEngine implements AutoCloseable {

    public interface ConnectionHandler {
        void handle(InputStream in, OutputStream out) throws IOException;
    }

    private final ServerSocketChannel server;

    public StubEngine(Path socket, ConnectionHandler connectionHandler) throws IOException {
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket));
        Thread.startVirtualThread(() -> serve(connectionHandler));
    }

    /** Reads the request line and headers. */
    public static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\n\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the request ended within its headers");
            }
            if (next != '\r') {
                head.append((char) next);
            }
        }
        return head.substring(0, head.length() - 1);
    }

    private void serve(ConnectionHandler connectionHandler) {
        try {
            while (true) {
                try (SocketChannel client = server.accept()) {
                    connectionHandler.handle(
                            ChannelStreams.input(client), ChannelStreams.output(client));
                }
            }
        } catch (IOException e) {
            return; // closed by the test, or by the client
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
