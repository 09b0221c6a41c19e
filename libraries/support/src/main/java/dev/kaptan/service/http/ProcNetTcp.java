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

/** What Linux tells of its TCP sockets in {@code /proc/net/tcp} (proc(5)). */
final class ProcNetTcp {

    private static final List<Path> TABLES =
            List.of(Path.of("/proc/self/net/tcp"), Path.of("/proc/self/net/tcp6"));

    private static final Path COUNTERS = Path.of("/proc/self/net/snmp");

    private static final String REPEATS = "01:";

    private ProcNetTcp() {}

    /**
     * The remote ends of connections whose data was repeated at least so often without an answer,
     * as {@link #name} names them. Empty on other systems.
     */
    static Set<String> unanswered(int localPort, int repetitions) throws IOException {
        var found = new HashSet<String>();
        for (var table : TABLES) {
            if (Files.exists(table)) {
                try (var lines = Files.lines(table)) {
                    unanswered(lines, localPort, repetitions).forEach(found::add);
                }
            }
        }
        return found;
    }

    /** How often any data was repeated since the machine started. Always 0 on other systems. */
    static long repeated() throws IOException {
        if (!Files.exists(COUNTERS)) {
            return 0;
        }
        try (var lines = Files.lines(COUNTERS)) {
            return repeated(lines);
        }
    }

    /** A line with the names of the counters comes before that with their values. */
    static long repeated(Stream<String> lines) {
        var tcp =
                lines.filter(line -> line.startsWith("Tcp: "))
                        .map(line -> line.split(" "))
                        .toList();
        return Long.parseLong(tcp.getLast()[List.of(tcp.getFirst()).indexOf("RetransSegs")]);
    }

    /** Fields: number, local and remote end, state, queues, timer, repetitions. */
    static Stream<String> unanswered(Stream<String> lines, int localPort, int repetitions) {
        var port = ":%04X ".formatted(localPort);
        return lines.filter(line -> line.contains(port) && line.contains(REPEATS))
                .map(line -> line.strip().split("\\s+"))
                .filter(fields ->
                        fields[1].endsWith(port.strip())
                                && fields[5].startsWith(REPEATS)
                                && Integer.parseInt(fields[6], 16) >= repetitions)
                .map(fields -> fields[2].replaceFirst("^0{16}FFFF0000", ""));
    }

    /** The address as words of four bytes, each backwards, and the port. */
    static String name(InetSocketAddress end) {
        return words(end.getAddress()) + ":%04X".formatted(end.getPort());
    }

    private static String words(InetAddress address) {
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
