package dev.kaptan.benchmarks.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * What a client counts at a {@link PodTrafficServer}, by plain blocking sockets.
 */
enum TrafficPattern {
    /** Of 10^6 bytes, which one connection brings. */
    MEGABYTES {
        @Override
        double until(long end, InetSocketAddress server) throws IOException {
            long bytes = 0;
            var part = new byte[PART];
            try (var socket = connect(server)) {
                while (System.nanoTime() < end) {
                    bytes += socket.getInputStream().read(part);
                }
            }
            return bytes / 1e6;
        }
    },
    /** A byte there and back, one after the other on one connection. */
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
    /** The same with a connection for each byte. */
    CONNECTIONS {
        @Override
        double until(long end, InetSocketAddress server) throws IOException {
            int connections = 0;
            for (; System.nanoTime() < end; connections++) {
                try (var socket = connect(server)) {
                    exchange(socket);
                    socket.setSoLinger(true, 0); // leaves no port behind that has to rest
                }
            }
            return connections;
        }
    };

    static final int PART = 1 << 16;

    private static final int PATIENCE_MILLIS = 10_000;

    /**
     * How many there were.
     *
     * @param end by {@link System#nanoTime()}
     */
    abstract double until(long end, InetSocketAddress server) throws IOException;

    /** Tells the server what is counted. */
    Socket connect(InetSocketAddress server) throws IOException {
        var socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.connect(server, PATIENCE_MILLIS);
        socket.getOutputStream().write(ordinal());
        return socket;
    }

    private static void exchange(Socket socket) throws IOException {
        socket.getOutputStream().write(1);
        if (socket.getInputStream().read() != 1) {
            throw new IOException("no answer");
        }
    }
}
