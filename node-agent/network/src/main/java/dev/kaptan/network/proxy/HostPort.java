package dev.kaptan.network.proxy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * A port at an address of this host.
 *
 * @param protocol {@code tcp} or {@code udp}
 */
record HostPort(String address, String protocol, int number) {

    /** The kernel completes a connection within the host at once. */
    private static final int CONNECT_MS = 50;

    /** Returns the key in nftables syntax, such as {@code 127.0.0.1 . tcp . 5432}. */
    String key() {
        return address + " . " + protocol + " . " + number;
    }

    /** Returns whether a TCP connection succeeds, as it also does by another cluster's rules. */
    boolean acceptsConnections() {
        if (!protocol.equals("tcp")) {
            return false;
        }
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, number), CONNECT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
