package dev.kaptan.standalone.platform;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/**
 * Keeps other users from a port of {@code ::1}. Browsers try that address first for a name under
 * {@code localhost}, such as that of a login link (ADR 29).
 */
public final class Ipv6LoopbackReservation {

    public static final String ADDRESS = "::1";

    private Ipv6LoopbackReservation() {}

    /** Returns whether this host has the address. */
    public static boolean isNeeded() {
        try {
            bind(0).close();
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /**
     * Holds the port until the result is closed. Connections are refused, so clients go on to
     * 127.0.0.1.
     *
     * @throws java.net.BindException if another program has it
     */
    public static Closeable of(int port) throws IOException {
        return isNeeded() ? bind(port) : () -> {};
    }

    private static SocketChannel bind(int port) throws IOException {
        var socket = SocketChannel.open(StandardProtocolFamily.INET6);
        try {
            // The option disregards closed connections, but would let another socket share the
            // port.
            return socket.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .bind(new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), port))
                    .setOption(StandardSocketOptions.SO_REUSEADDR, false);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
