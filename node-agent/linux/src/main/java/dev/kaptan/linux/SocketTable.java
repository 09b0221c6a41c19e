package dev.kaptan.linux;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sockets of a network namespace (proc_net(5)).
 *
 * @param directory such as {@code /proc/thread-self/net}
 */
public record SocketTable(Path directory) {
    /** The start of Linux's ephemeral port range ({@code ip_local_port_range}). */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private static final Pattern SPACES = Pattern.compile(" +");
    private static final int LOCAL_ADDRESS = 1;
    private static final int STATE = 3;
    private static final int UID = 7;
    private static final int INODE = 9;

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
        // The kernel lists listening TCP sockets first, so stop at the first other one.
        for (var local :
                read("tcp", rows -> rows.takeWhile(row -> row[STATE].equals(TCP_LISTENS)))) {
            found.add(new Listener("tcp", local.getAddress(), local.getPort()));
        }
        for (var local :
                read("udp", rows -> rows.filter(row -> row[STATE].equals(UDP_UNCONNECTED)))) {
            if (local.getPort() < FIRST_EPHEMERAL_PORT) {
                found.add(new Listener("udp", local.getAddress(), local.getPort()));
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
        // A socket that its process has closed has no inode, and is listed as root's.
        UnaryOperator<Stream<String[]>> own =
                rows ->
                        rows.filter(row ->
                                row[UID].equals(Integer.toString(uid)) && !row[INODE].equals("0"));
        var found = read("tcp", own);
        found.addAll(read("udp", own));
        return found;
    }

    /** Returns the local addresses of the selected rows of both IP families. */
    private Set<InetSocketAddress> read(String protocol, UnaryOperator<Stream<String[]>> selection)
            throws IOException {
        var found = new HashSet<InetSocketAddress>();
        for (var table : List.of(protocol, protocol + "6")) {
            try (var lines = Files.lines(directory.resolve(table))) {
                selection
                        .apply(lines.skip(1).map(line -> SPACES.split(line.strip(), INODE + 2)))
                        .forEach(row -> found.add(socketAddress(row[LOCAL_ADDRESS])));
            } catch (NoSuchFileException noIpv6) {
                // The other family remains.
            } catch (UncheckedIOException e) {
                throw e.getCause();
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
