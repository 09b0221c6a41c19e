package dev.kaptan.benchmarks.network;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * The server for {@link TrafficPattern}. Depending on a connection's first byte, it either streams
 * data endlessly or echoes what it receives.
 */
public final class PodTrafficServer {

    private PodTrafficServer() {}

    /** Starts the server. The only argument is the port. */
    public static void main(String[] args) throws IOException {
        try (var server = new ServerSocket(Integer.parseInt(args[0]))) {
            while (true) {
                var client = server.accept();
                Thread.ofVirtual().start(() -> serve(client));
            }
        }
    }

    private static void serve(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            var input = client.getInputStream();
            var output = client.getOutputStream();
            if (input.read() == TrafficPattern.MEGABYTES.ordinal()) {
                var part = new byte[TrafficPattern.CHUNK_BYTES];
                while (true) {
                    output.write(part);
                }
            }
            for (int next = input.read(); next >= 0; next = input.read()) {
                output.write(next);
            }
        } catch (IOException left) {
            // The client disconnected.
        }
    }
}
