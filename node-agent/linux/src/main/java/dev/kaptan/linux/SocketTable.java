package dev.kaptan.linux;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * The sockets of a network namespace (proc_net(5)).
 *
 * @param directory such as {@code /proc/thread-self/net}
 */
public record SocketTable(Path directory) {
    /** The start of Linux's ephemeral port range ({@code ip_local_port_range}). */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private static final String TCP_LISTENS = "0A";
    private static final String UDP_UNCONNECTED = "07";

    /**
     * A server's socket.
     *
     * @param protocol {@code tcp} or {@code udp}
     */
    public record Listener(String protocol, InetAddress address, int port) {}

    /** Returns the sockets of the calling thread's namespace. */
    public static SocketTable ofThisThread() {
        return new SocketTable(Path.of("/proc/thread-self/net"));
    }

    /** Returns the listening TCP sockets, and the unconnected UDP sockets on fixed ports. */
    public Set<Listener> listeners() throws IOException {
        var found = new HashSet<Listener>();
        for (var version : List.of("", "6")) {
            // The kernel lists listening TCP sockets first, so stop at the first other one.
            found.addAll(read("tcp", version, TCP_LISTENS, true));
            read("udp", version, UDP_UNCONNECTED, false).stream()
                    .filter(each -> each.port() < FIRST_EPHEMERAL_PORT)
                    .forEach(found::add);
        }
        return found;
    }

    private Set<Listener> read(String protocol, String version, String state, boolean first)
            throws IOException {
        var path = directory.resolve(protocol + version);
        if (!Files.exists(path)) {
            return Set.of(); // no IPv6
        }
        var found = new HashSet<Listener>();
        try (var lines = Files.newBufferedReader(path)) {
            lines.readLine();
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var words = line.strip().split(" ", 5);
                if (words[3].equals(state)) {
                    var local = socketAddress(words[1]);
                    found.add(new Listener(protocol, local.getAddress(), local.getPort()));
                } else if (first) {
                    break;
                }
            }
        }
        return found;
    }

    /**
     * Returns the local addresses of the open TCP and UDP sockets of a user.
     *
     * @param uid in this process's user namespace
     */
    public Set<InetSocketAddress> socketsOf(int uid) throws IOException {
        var found = new HashSet<InetSocketAddress>();
        for (var table : List.of("tcp", "tcp6", "udp", "udp6")) {
            var path = directory.resolve(table);
            for (var line : Files.exists(path) ? Files.readAllLines(path) : List.<String>of()) {
                var words = line.strip().split(" +", 11);
                // A socket that its process has closed has no inode, and is listed as root's.
                if (words[7].equals(Integer.toString(uid)) && !words[9].equals("0")) {
                    found.add(socketAddress(words[1]));
                }
            }
        }
        return found;
    }

    private static InetSocketAddress socketAddress(String hexadecimal) {
        var parts = hexadecimal.split(":", 2);
        return new InetSocketAddress(address(parts[0]), Integer.parseInt(parts[1], 16));
    }

    /** Parses an address of these files, such as {@code 0100007F}. A mapped one becomes IPv4. */
    public static InetAddress address(String hexadecimal) {
        var bytes = ByteBuffer.allocate(hexadecimal.length() / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < hexadecimal.length(); at += 8) {
            bytes.putInt(HexFormat.fromHexDigits(hexadecimal, at, at + 8));
        }
        try {
            return InetAddress.getByAddress(bytes.array());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("not an address: " + hexadecimal, e);
        }
    }
}
