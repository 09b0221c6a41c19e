package dev.kaptan.network.proxy;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The nftables chain that drops all IPv6 packets from a Pod bridge. The cluster is IPv4 only, but
 * Pods could bypass NetworkPolicies through the link-local address that the kernel gives each
 * interface. The chain is in an {@code ip6} table with the same name as the proxy's IPv4 table.
 *
 * @param bridge the name of the bridge interface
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
