package dev.kaptan.service.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the state of TCP sockets from Linux's {@code /proc/net/tcp} (proc(5)). */
final class ProcNetTcp {

    private static final List<Path> TABLES =
            List.of(Path.of("/proc/self/net/tcp"), Path.of("/proc/self/net/tcp6"));

    private static final Path COUNTERS = Path.of("/proc/self/net/snmp");

    private static final String RETRANSMIT_TIMER = "01:";

    private ProcNetTcp() {}

    /**
     * Returns the peers of connections with at least the given number of unacknowledged
     * retransmissions, in the format of {@link #formatEndpoint}. Empty on other operating systems.
     */
    static Set<String> unresponsivePeers(int localPort, int retransmissions) throws IOException {
        var found = new HashSet<String>();
        for (var table : TABLES) {
            if (Files.exists(table)) {
                try (var lines = Files.lines(table)) {
                    unresponsivePeers(lines, localPort, retransmissions).forEach(found::add);
                }
            }
        }
        return found;
    }

    /**
     * Returns the number of TCP segments retransmitted since boot; always 0 on other operating
     * systems.
     */
    static long retransmittedSegments() throws IOException {
        if (!Files.exists(COUNTERS)) {
            return 0;
        }
        try (var lines = Files.lines(COUNTERS)) {
            return retransmittedSegments(lines);
        }
    }

    /** Parses RetransSegs from the SNMP counters: one "Tcp:" line of names, then one of values. */
    static long retransmittedSegments(Stream<String> lines) {
        var tcp =
                lines.filter(line -> line.startsWith("Tcp: "))
                        .map(line -> line.split(" "))
                        .toList();
        return Long.parseLong(tcp.getLast()[List.of(tcp.getFirst()).indexOf("RetransSegs")]);
    }

    /**
     * Parses the unresponsive peers from /proc/net/tcp lines. The columns are slot, local address,
     * remote address, state, queues, timer and retransmissions.
     */
    static Stream<String> unresponsivePeers(
            Stream<String> lines, int localPort, int retransmissions) {
        var port = ":%04X ".formatted(localPort);
        return lines.filter(line -> line.contains(port) && line.contains(RETRANSMIT_TIMER))
                .map(line -> line.strip().split("\\s+"))
                .filter(fields ->
                        fields[1].endsWith(port.strip())
                                && fields[5].startsWith(RETRANSMIT_TIMER)
                                && Integer.parseInt(fields[6], 16) >= retransmissions)
                .map(fields -> fields[2].replaceFirst("^0{16}FFFF0000", ""));
    }

    /** Formats an endpoint as /proc/net/tcp does: byte-reversed 32-bit hex words, then the port. */
    static String formatEndpoint(InetSocketAddress end) {
        return formatAddress(end.getAddress()) + ":%04X".formatted(end.getPort());
    }

    private static String formatAddress(InetAddress address) {
        var bytes = address.getAddress();
        var text = new StringBuilder();
        for (int word = 0; word < bytes.length; word += 4) {
            for (int i = word + 3; i >= word; i--) {
                text.append("%02x".formatted(bytes[i]));
            }
        }
        return text.toString().toUpperCase(Locale.ROOT);
    }
}
