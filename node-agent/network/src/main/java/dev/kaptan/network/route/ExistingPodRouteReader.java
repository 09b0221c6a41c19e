package dev.kaptan.network.route;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.kaptan.network.proxy.Ipv4Addresses;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Finds the Pod routes from before the agent restarted, so that routes to deleted Nodes can be
 * removed.
 */
final class ExistingPodRouteReader {

    /** The routing table of the calling thread's network namespace. */
    private static final Path ROUTES = Path.of("/proc/thread-self/net/route");

    private ExistingPodRouteReader() {}

    /** Returns the Pod CIDRs that the kernel has a route to, regardless of who added it. */
    static Set<String> within(String podNetwork) throws IOException {
        return Files.exists(ROUTES) ? parse(Files.readAllLines(ROUTES), podNetwork) : Set.of();
    }

    /** Parses {@code /proc/net/route} and returns the destination CIDRs within the Pod network. */
    static Set<String> parse(List<String> table, String podNetwork) {
        return table.stream()
                .skip(1)
                .map(line -> line.split("\t", -1))
                .map(fields -> Ipv4Addresses.fromProcHex(fields[1]) + "/" + prefix(fields[7]))
                .filter(range -> Ipv4Addresses.isPartOf(range, podNetwork))
                .collect(toUnmodifiableSet());
    }

    private static int prefix(String mask) {
        return Integer.bitCount(Integer.parseUnsignedInt(mask, 16));
    }
}
