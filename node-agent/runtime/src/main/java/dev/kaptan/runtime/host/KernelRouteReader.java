package dev.kaptan.runtime.host;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the networks in this host's routing table. */
public final class KernelRouteReader {

    private static final Path TABLE = Path.of("/proc/net/route");

    private KernelRouteReader() {}

    /**
     * Returns the destination networks of the host's routes, or an empty list if {@code /proc} does
     * not provide them.
     */
    public static List<IpPrefix> read() throws IOException {
        return Files.exists(TABLE) ? parse(Files.readAllLines(TABLE)) : List.of();
    }

    /**
     * Parses all destinations except the default route; addresses are little-endian hexadecimal
     * numbers (proc(5)).
     */
    static List<IpPrefix> parse(List<String> table) {
        return table.stream()
                .skip(1)
                .map(line -> line.split("\t"))
                .map(fields -> new int[] {address(fields[1]), Integer.bitCount(address(fields[7]))})
                .filter(route -> route[1] >= 8 && route[1] <= 30)
                .map(route -> IpPrefix.bridgeSubnet(IpAddress.ofInt(route[0]), route[1]))
                .toList();
    }

    private static int address(String hexadecimal) {
        return Integer.reverseBytes(Integer.parseUnsignedInt(hexadecimal, 16));
    }
}
