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
 * Keeps idle HTTP/1.1 connections open: watches that are never read, and POST requests whose body
 * is never finished.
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

    /** Opens {@code count} watches and starts {@code bodies} unfinished POST requests. */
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
        // Disable Nagle's algorithm, which would delay the request by 40 ms after the TLS
        // handshake.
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
