package dev.kaptan.benchmarks.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * The kinds of traffic that a client measures against a {@link PodTrafficServer}, using plain
 * blocking sockets.
 */
enum TrafficPattern {
    /** Megabytes (10^6 bytes) received over one connection. */
    MEGABYTES {
        @Override
        double until(long end, InetSocketAddress server) throws IOException {
            long bytes = 0;
            var part = new byte[CHUNK_BYTES];
            try (var socket = connect(server)) {
                while (System.nanoTime() < end) {
                    bytes += socket.getInputStream().read(part);
                }
            }
            return bytes / 1e6;
        }
    },
    /** Sequential one-byte round trips on one connection. */
    ROUND_TRIPS {
        @Override
        double until(long end, InetSocketAddress server) throws IOException {
            int trips = 0;
            try (var socket = connect(server)) {
                for (; System.nanoTime() < end; trips++) {
                    exchange(socket);
                }
            }
            return trips;
        }
    },
    /** One-byte round trips, each on a new connection. */
    CONNECTIONS {
        @Override
        double until(long end, InetSocketAddress server) throws IOException {
            int connections = 0;
            for (; System.nanoTime() < end; connections++) {
                try (var socket = connect(server)) {
                    exchange(socket);
                    socket.setSoLinger(true, 0); // leaves no port in TIME_WAIT
                }
            }
            return connections;
        }
    };

    static final int CHUNK_BYTES = 1 << 16;

    private static final int TIMEOUT_MILLIS = 10_000;

    /**
     * Generates traffic until {@code end}, a {@link System#nanoTime()} value, and returns the
     * number of megabytes, round trips or connections.
     */
    abstract double until(long end, InetSocketAddress server) throws IOException;

    /** Connects and tells the server which pattern is measured. */
    Socket connect(InetSocketAddress server) throws IOException {
        var socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.connect(server, TIMEOUT_MILLIS);
        socket.getOutputStream().write(ordinal());
        return socket;
    }

    private static void exchange(Socket socket) throws IOException {
        socket.getOutputStream().write(1);
        if (socket.getInputStream().read() != 1) {
            throw new IOException("no response");
        }
    }
}
