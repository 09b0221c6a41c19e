package dev.kaptan.network.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.List;

/**
 * Checks whether {@code localhost} ports are free, so that a Service never takes a port from a
 * program on the host.
 */
public final class LocalhostPortChecker {

    private static final String LOOPBACK = "127.0.0.1";
    private static final int CONNECT_MS = 1_000;

    private LocalhostPortChecker() {}

    /**
     * Returns the loopback address if all the ports are free on it. Returns an empty list if
     * another process listens on any of them.
     */
    public static List<String> addresses(Collection<Integer> ports) {
        return ports.stream().allMatch(LocalhostPortChecker::isFree)
                ? List.of(LOOPBACK)
                : List.of();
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
