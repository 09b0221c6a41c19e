package dev.kaptan.network.route;

import dev.kaptan.network.proxy.Ipv4Addresses;
import static java.util.stream.Collectors.toUnmodifiableSet;


import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Finds the routes that an agent has left, whose Nodes may have gone before the next one began. */
final class ExistingPodRoutes {

    /** Of the calling thread's network. */
    private static final Path ROUTES = Path.of("/proc/thread-self/net/route");

    private ExistingPodRoutes() {}

    /** Ranges of Pods that the kernel has a route to, whoever made it. */
    static Set<String> within(String podNetwork) throws IOException {
        return Files.exists(ROUTES) ? parse(Files.readAllLines(ROUTES), podNetwork) : Set.of();
    }

    /** Destinations and masks are hexadecimal numbers (proc(5)). */
    static Set<String> parse(List<String> table, String podNetwork) {
        return table.stream()
                .skip(1)
                .map(line -> line.split("\t", -1))
                .map(fields -> Ipv4Addresses.ofKernel(fields[1]) + "/" + prefix(fields[7]))
                .filter(range -> Ipv4Addresses.isPartOf(range, podNetwork))
                .collect(toUnmodifiableSet());
    }

    private static int prefix(String mask) {
        return Integer.bitCount(Integer.parseUnsignedInt(mask, 16));
    }
}
