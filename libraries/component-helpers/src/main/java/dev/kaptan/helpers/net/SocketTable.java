package dev.kaptan.helpers.net;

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
    private static final int REMOTE_ADDRESS = 2;
    private static final int STATE = 3;
    private static final int TIMER = 5;
    private static final int RETRANSMISSIONS = 6;
    private static final int UID = 7;
    private static final int INODE = 9;

    private static final String TCP_LISTENS = "0A";
    private static final String UDP_UNCONNECTED = "07";
    private static final String RETRANSMIT_TIMER = "01:";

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
                read(
                        "tcp",
                        LOCAL_ADDRESS,
                        rows -> rows.takeWhile(row -> row[STATE].equals(TCP_LISTENS)))) {
            found.add(new Listener("tcp", local.getAddress(), local.getPort()));
        }
        for (var local :
                read(
                        "udp",
                        LOCAL_ADDRESS,
                        rows -> rows.filter(row -> row[STATE].equals(UDP_UNCONNECTED)))) {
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
        var found = read("tcp", LOCAL_ADDRESS, own);
        found.addAll(read("udp", LOCAL_ADDRESS, own));
        return found;
    }

    /** Returns the clients of a TCP port that have ignored at least so many retransmissions. */
    public Set<InetSocketAddress> unresponsivePeers(int localPort, int retransmissions)
            throws IOException {
        return read(
                "tcp",
                REMOTE_ADDRESS,
                rows ->
                        rows.filter(row ->
                                row[TIMER].startsWith(RETRANSMIT_TIMER)
                                        && Integer.parseInt(row[RETRANSMISSIONS], 16)
                                                >= retransmissions
                                        && socketAddress(row[LOCAL_ADDRESS]).getPort()
                                                == localPort));
    }

    /** Returns the number of TCP segments retransmitted so far; 0 on other systems than Linux. */
    public long retransmittedSegments() throws IOException {
        try (var lines = Files.lines(directory.resolve("snmp"))) {
            // One line has the names of the counters, and the next has their values.
            var tcp =
                    lines.filter(line -> line.startsWith("Tcp: "))
                            .map(line -> List.of(SPACES.split(line)))
                            .toList();
            return Long.parseLong(tcp.getLast().get(tcp.getFirst().indexOf("RetransSegs")));
        } catch (NoSuchFileException notLinux) {
            return 0;
        }
    }

    /** Returns the addresses in a column of the selected rows of both IP families. */
    private Set<InetSocketAddress> read(
            String protocol, int column, UnaryOperator<Stream<String[]>> selection)
            throws IOException {
        var found = new HashSet<InetSocketAddress>();
        for (var table : List.of(protocol, protocol + "6")) {
            try (var lines = Files.lines(directory.resolve(table))) {
                selection
                        .apply(lines.skip(1).map(line -> SPACES.split(line.strip(), INODE + 2)))
                        .forEach(row -> found.add(socketAddress(row[column])));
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
