package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.ClosedLoopLoad;
import static java.nio.charset.StandardCharsets.ISO_8859_1;


import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Ask a server again after each answer, each on one connection. */
final class HttpLoadClients implements AutoCloseable {

    private static final byte[] REQUEST =
            "GET /shop/items?page=2 HTTP/1.1\r\nHost: shop.example.com\r\nAccept: */*\r\n\r\n"
                    .getBytes(ISO_8859_1);

    private static final String LENGTH = "content-length: ";
    private static final int ATTEMPTS = 100;
    private static final int PATIENCE_MILLIS = 30_000;

    private record Connection(Socket socket, InputStream input) {}

    private final HttpServerProcess server;
    private final List<Connection> connections = new ArrayList<>();

    HttpLoadClients(HttpServerProcess server, int clients) throws IOException, InterruptedException {
        this.server = server;
        for (int i = 0; i < clients; i++) {
            var socket = connect(server.port());
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(PATIENCE_MILLIS);
            connections.add(
                    new Connection(socket, new BufferedInputStream(socket.getInputStream())));
        }
    }

    /** The server may still start. */
    private static Socket connect(int port) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return new Socket(InetAddress.getLoopbackAddress(), port);
            } catch (IOException notYet) {
                if (attempt == ATTEMPTS) {
                    throw notYet;
                }
                Thread.sleep(100);
            }
        }
    }

    /** Lets the server get ready for what is measured: a JVM compiles what it does often. */
    void warmUp(int requests) throws InterruptedException {
        ClosedLoopLoad.times(requests, connections.size(), (client, number) -> ask(connections.get(client)));
    }

    /** Any answer but 200 ends the benchmark. */
    ClosedLoopLoad.LoadResult during(Duration time) throws InterruptedException {
        return ClosedLoopLoad.during(
                time, connections.size(), (client, number) -> ask(connections.get(client)));
    }

    private void ask(Connection connection) throws IOException {
        connection.socket().getOutputStream().write(REQUEST);
        var status = line(connection.input());
        if (!status.startsWith("HTTP/1.1 200 ")) {
            throw new IOException(server.name() + " answers " + status);
        }
        int length = 0;
        for (var header = line(connection.input());
                !header.isEmpty();
                header = line(connection.input())) {
            if (header.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
                length = Integer.parseInt(header.substring(LENGTH.length()));
            }
        }
        connection.input().skipNBytes(length);
    }

    private static String line(InputStream input) throws IOException {
        var line = new StringBuilder();
        for (int next = input.read(); next != '\n'; next = input.read()) {
            if (next < 0) {
                throw new IOException("the server has closed the connection");
            }
            if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        for (var connection : connections) {
            connection.socket().close();
        }
    }
}
