package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * The addresses and ports that host processes listen on ({@code proc_net(5)}). Services cannot take
 * over these ports, so a tenant's Pod cannot intercept a database on localhost:5432.
 */
final class HostListeningPorts {

    private static final Logger LOG = LoggerFactory.getLogger(HostListeningPorts.class);

    /** The name of the nftables set for these ports. */
    static final String SET = "listening";

    /** The start of Linux's ephemeral port range ({@code ip_local_port_range}). */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private static final String TCP_LISTENS = "0A";
    private static final String UDP_UNCONNECTED = "07";
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

    private final IpFamily family;
    private final Path sockets;
    private final Callable<Set<String>> addresses;

    private record ListeningSocket(String address, int port) {}

    /** Creates a reader for the sockets in the calling thread's network namespace. */
    HostListeningPorts(IpFamily family) {
        this(family, Path.of("/proc/thread-self/net"), () -> InterfaceAddresses.all(family));
    }

    /** Creates a reader with a custom {@code /proc/net} directory and source of host addresses. */
    HostListeningPorts(IpFamily family, Path sockets, Callable<Set<String>> addresses) {
        this.family = family;
        this.sockets = sockets;
        this.addresses = addresses;
    }

    private static String key(String address, String protocol, int port) {
        return address + " . " + protocol + " . " + port;
    }

    /**
     * Returns the sockets in nftables syntax, such as {@code 127.0.0.1 . tcp . 5432}, or an empty
     * set on failure.
     */
    Set<String> read() {
        try {
            var own = addresses.call();
            var found = new HashSet<String>();
            // An IPv6 socket can serve IPv4 too.
            for (var version : family.select(List.of("", "6"), List.of("6"))) {
                // The kernel lists listening TCP sockets first, so stop reading at the first other
                // socket.
                add("tcp", read("tcp" + version, TCP_LISTENS, true), own, found);
                add(
                        "udp",
                        read("udp" + version, UDP_UNCONNECTED, false).stream()
                                .filter(each -> each.port() < FIRST_EPHEMERAL_PORT)
                                .toList(),
                        own,
                        found);
            }

            return found;
        } catch (Exception e) {
            LOG.debug("cannot read the host's listening sockets", e);
            return Set.of();
        }
    }

    private static void add(
            String protocol, List<ListeningSocket> listening, Set<String> own, Set<String> found) {
        for (var each : listening) {
            (WILDCARDS.contains(each.address()) ? own : Set.of(each.address()))
                    .forEach(address -> found.add(key(address, protocol, each.port())));
        }
    }

    private List<ListeningSocket> read(String file, String state, boolean first)
            throws IOException {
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

    /**
     * Parses an entry like {@code 0100007F:1538}. Returns nothing if it does not serve the family.
     */
    private Stream<ListeningSocket> parse(String text) {
        int colon = text.indexOf(':');
        int port = Integer.parseInt(text.substring(colon + 1), 16);
        var address = IpAddresses.fromProcHex(text.substring(0, colon));
        return address.equals("::") || IpFamily.of(address) == family
                ? Stream.of(new ListeningSocket(address, port))
                : Stream.of();
    }

    /** Returns the claims that exempt these sockets from Service rules. */
    static List<NftElementClaim> claims(Set<String> listening) {
        return listening.stream()
                .map(key -> NftElementClaim.shared(NftElement.of(SET, key)))
                .toList();
    }
}
