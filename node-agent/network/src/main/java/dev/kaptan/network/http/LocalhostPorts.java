package dev.kaptan.network.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.List;

/** Ports of {@code localhost}, which belong to the machine's user first. */
public final class LocalhostPorts {

    private static final String LOOPBACK = "127.0.0.1";
    private static final int CONNECT_MS = 1_000;

    private LocalhostPorts() {}

    /**
     * The addresses of this machine at which a Service may answer.
     *
     * @return none if somebody listens at one of the ports already, another cluster among them
     */
    public static List<String> addresses(Collection<Integer> ports) {
        return ports.stream().allMatch(LocalhostPorts::isFree) ? List.of(LOOPBACK) : List.of();
    }

    private static boolean isFree(int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(LOOPBACK, port), CONNECT_MS);
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
