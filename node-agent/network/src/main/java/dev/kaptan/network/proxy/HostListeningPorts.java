package dev.kaptan.network.proxy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * The addresses and ports at which programs of this machine listen ({@code proc_net(5)}). They keep
 * their packets, whatever Services want: a database at localhost:5432 is not for a tenant's Pod.
 */
final class HostListeningPorts {

    /** The set of the table that has them. */
    static final String SET = "listening";

    private static final String ANY = "0.0.0.0";

    /** Linux gives the ports from here on to clients ({@code ip_local_port_range}). */
    private static final int FIRST_OF_CLIENTS = 32_768;

    private static final String TCP_LISTENS = "0A";
    private static final String UDP_UNCONNECTED = "07";

    private final Path sockets;
    private final Callable<Set<String>> addresses;

    private record ListeningSocket(String address, int port) {}

    /** Of the network namespace of the calling thread. */
    HostListeningPorts() {
        this(Path.of("/proc/thread-self/net"), InterfaceAddresses::all);
    }

    /**
     * @param addresses of this machine
     */
    HostListeningPorts(Path sockets, Callable<Set<String>> addresses) {
        this.sockets = sockets;
        this.addresses = addresses;
    }

    private static String key(String address, String protocol, int port) {
        return address + " . " + protocol + " . " + port;
    }

    /**
     * As nftables writes them, such as {@code 127.0.0.1 . tcp . 5432}; empty where the system does
     * not tell.
     */
    Set<String> read() {
        try {
            var own = addresses.call();
            var found = new HashSet<String>();
            for (var version : List.of("", "6")) {
                // The kernel names those that listen first: the others may be many thousands.
                add("tcp", read("tcp" + version, TCP_LISTENS, true), own, found);
                add(
                        "udp",
                        read("udp" + version, UDP_UNCONNECTED, false).stream()
                                .filter(each -> each.port() < FIRST_OF_CLIENTS)
                                .toList(),
                        own,
                        found);
            }

            return found;
        } catch (Exception e) {
            return Set.of();
        }
    }

    private static void add(
            String protocol, List<ListeningSocket> listening, Set<String> own, Set<String> found) {
        for (var each : listening) {
            (each.address().equals(ANY) ? own : Set.of(each.address()))
                    .forEach(address -> found.add(key(address, protocol, each.port())));
        }
    }

    private List<ListeningSocket> read(String file, String state, boolean first) throws IOException {
        var path = sockets.resolve(file);
        if (!Files.exists(path)) {
            return List.of(); // no IPv6
        }
        try (var lines = Files.lines(path)) {
            var all = lines.skip(1).map(line -> line.strip().split("\\s+"));
            return (first
                            ? all.takeWhile(words -> words[3].equals(state))
                            : all.filter(words -> words[3].equals(state)))
                    .flatMap(words -> parse(words[1]))
                    .toList();
        }
    }

    /** Reads {@code 0100007F:1538}; none for addresses that only IPv6 has. */
    private static Stream<ListeningSocket> parse(String text) {
        int colon = text.indexOf(':');
        int port = Integer.parseInt(text.substring(colon + 1), 16);
        var address = text.substring(0, colon);
        boolean any = address.chars().allMatch(digit -> digit == '0');
        boolean mapped = address.matches("0{16}(FFFF0000|0000FFFF).{8}");
        var last = address.substring(address.length() - 8);
        return any || address.length() == 8 || mapped
                ? Stream.of(new ListeningSocket(Ipv4Addresses.ofKernel(last), port))
                : Stream.of();
    }

    /** What keeps these packets away from Services. */
    static List<RuleClaim> claims(Set<String> listening) {
        return listening.stream().map(key -> RuleClaim.shared(NftElement.of(SET, key))).toList();
    }
}
