package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

/**
 * The nftables chain that drops the packets from a Pod bridge that NetworkPolicies would not cover:
 * all of a family that the cluster lacks, and those of the link-local address that the kernel gives
 * each interface. That includes router advertisements.
 *
 * @param bridge the name of the bridge interface
 * @param family the chain is in the cluster's table of this family
 * @param inUse whether the cluster has that family
 */
record BridgeGuardChain(String bridge, IpFamily family, boolean inUse) implements NftObject {

    private static final String LINK_SCOPE =
            """
            %s
            icmpv6 type { mld-listener-report, mld2-listener-report } accept
            ip6 saddr fe80::/10 drop
            ip6 daddr { fe80::/10, ff00::/8 } drop
            """
                    .formatted(NftSyntax.ACCEPT_NEIGHBOR_DISCOVERY);

    @Override
    public String name() {
        return "from_" + bridge.replaceAll("\\W", "_");
    }

    @Override
    public IpFamily family(IpFamily ofTable) {
        return family;
    }

    @Override
    public String create(String table) {
        return """
        table %s {
          chain %s {
            type filter hook prerouting priority raw
            iifname != "%s" accept
            %s
          }
        }
        """
                .formatted(table, name(), bridge, inUse ? LINK_SCOPE : "drop");
    }

    @Override
    public String remove(String table) {
        return "delete chain %s %s\n".formatted(table, name());
    }

    @Override
    public int rank() {
        return 0;
    }
}
