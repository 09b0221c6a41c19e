package dev.kaptan.network.proxy;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Drops all IPv6 packets that arrive on a Pod bridge. The cluster is IPv4 only, but the kernel
 * gives each interface a link-local address, to which no NetworkPolicy applies. The rule is in a
 * table of the family {@code ip6} that has the same name as the main table.
 *
 * @param bridge name of the interface
 */
record Ipv6DropChain(String bridge) implements NftObject {

    /**
     * Returns whether the kernel has IPv6. Without it, nftables may reject the {@code ip6} family.
     */
    static boolean isNeeded() {
        return Files.exists(Path.of("/proc/sys/net/ipv6"));
    }

    @Override
    public String name() {
        return "from_" + bridge.replaceAll("\\W", "_");
    }

    @Override
    public String create(String table) {
        return """
        table %s {
          chain %s {
            type filter hook prerouting priority raw
            iifname "%s" drop
          }
        }
        """
                .formatted(ip6(table), name(), bridge);
    }

    @Override
    public String remove(String table) {
        return "delete chain %s %s\n".formatted(ip6(table), name());
    }

    private static String ip6(String table) {
        return table.replaceFirst("^ip ", "ip6 ");
    }

    @Override
    public int rank() {
        return 0;
    }
}
