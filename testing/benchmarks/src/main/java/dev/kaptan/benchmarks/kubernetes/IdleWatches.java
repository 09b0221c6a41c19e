package dev.kaptan.benchmarks.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

import javax.net.SocketFactory;

/**
 * Holds unread HTTP/1.1 watches, each on its own connection, and requests whose body never ends.
 */
final class IdleWatches implements AutoCloseable {

    private final List<Socket> sockets = new ArrayList<>();
    private final SocketFactory factory;
    private final URI server;
    private final String path;

    private IdleWatches(Config server, String path) throws GeneralSecurityException, IOException {
        this.factory = SSLUtils.sslContext(server).getSocketFactory();
        this.server = URI.create(server.getMasterUrl());
        this.path = path;
    }

    /** Returns once the server has responded to all watches and received the start of each body. */
    static IdleWatches open(Config server, String path, int count, int bodies)
            throws IOException, GeneralSecurityException {
        var watches = new IdleWatches(server, path);
        for (int i = 0; i < count; i++) {
            var socket = watches.send("GET", "?watch=true", "\r\n");
            if (socket.getInputStream().read() < 0) {
                throw new IOException("the server closed watch " + (i + 1));
            }
            if (i % 1000 == 999) {
                System.err.println(i + 1 + " watches");
            }
        }
        for (int i = 0; i < bodies; i++) {
            watches.send(
                    "POST", "", "Content-Type: application/json\r\nContent-Length: 9999\r\n\r\n{");
        }
        return watches;
    }

    private Socket send(String method, String query, String rest) throws IOException {
        var socket = factory.createSocket(server.getHost(), server.getPort());
        sockets.add(socket);
        // Avoid Nagle's 40 ms wait for the ACK of the last handshake message.
        socket.setTcpNoDelay(true);
        var request =
                "%s %s%s HTTP/1.1\r\nHost: %s\r\n%s"
                        .formatted(method, path, query, server.getHost(), rest);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @Override
    public void close() throws IOException {
        for (var socket : sockets) {
            socket.close();
        }
    }
}
