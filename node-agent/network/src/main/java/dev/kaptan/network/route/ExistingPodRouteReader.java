package dev.kaptan.network.route;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.proxy.IpAddresses;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the Pod routes from before the agent restarted, so that routes to deleted Nodes can be
 * removed.
 */
final class ExistingPodRouteReader {

    /** The directory with the routing tables of the calling thread's network namespace. */
    private static final Path TABLES = Path.of("/proc/thread-self/net");

    private ExistingPodRouteReader() {}

    /** Returns the Pod CIDRs that the kernel has a route to, regardless of who added it. */
    static Set<String> within(String podNetwork) throws IOException {
        var table = TABLES.resolve(IpFamily.of(podNetwork).select("route", "ipv6_route"));
        return Files.exists(table) ? parse(Files.readAllLines(table), podNetwork) : Set.of();
    }

    /** Parses a routing table and returns the destination CIDRs within the Pod network. */
    static Set<String> parse(List<String> table, String podNetwork) {
        return (IpFamily.of(podNetwork) == IpFamily.IPV4 ? ipv4Routes(table) : ipv6Routes(table))
                .filter(range -> IpAddresses.isPartOf(range, podNetwork))
                .collect(toUnmodifiableSet());
    }

    private static Stream<String> ipv4Routes(List<String> table) {
        return table.stream()
                .skip(1)
                .map(line -> line.split("\t", -1))
                .map(fields -> IpAddresses.fromProcHex(fields[1]) + "/" + prefix(fields[7]));
    }

    /**
     * Skips the routes without a next hop, because the file also lists the host's own addresses.
     */
    private static Stream<String> ipv6Routes(List<String> table) {
        return table.stream()
                .map(line -> line.split(" ", -1))
                .filter(fields -> !fields[4].matches("0+"))
                .map(fields ->
                        IpAddresses.numbered(IpFamily.IPV6, new BigInteger(fields[0], 16))
                                + "/"
                                + Integer.parseInt(fields[1], 16));
    }

    private static int prefix(String mask) {
        return Integer.bitCount(Integer.parseUnsignedInt(mask, 16));
    }
}
