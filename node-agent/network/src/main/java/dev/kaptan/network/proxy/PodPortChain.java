package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;

import java.util.HexFormat;
import java.util.List;

/**
 * The nftables chain that lets a port of the Pod bridge send only as its Pod (ADR 115). It also
 * drops frames with a VLAN tag, which the bridge would forward past NetworkPolicies.
 *
 * @param port the interface index of the host's end of the Pod's link
 * @param mac the Pod's MAC address in hexadecimal
 */
record PodPortChain(int port, String mac, List<IpAddress> addresses) {

    /** Format arguments: the address and the MAC address. */
    private static final String IPV4 =
            """
            ether type ip ip saddr %1$s accept
            ether type arp arp saddr ip %1$s arp saddr ether %2$s accept
            """;

    /**
     * Types 135 and 136 are neighbor solicitations and advertisements (RFC 4861). Their target is
     * at byte 8, and the MAC address of their only option at byte 26.
     *
     * <p>Format arguments: the address, the link-local address and the MAC address, in hexadecimal.
     */
    private static final String IPV6 =
            """
            ether type != ip6 drop
            @nh,64,128 != 0x%1$s @nh,64,128 != 0x%2$s drop
            icmpv6 type nd-router-advert drop
            icmpv6 type nd-redirect drop
            icmpv6 type 135-136 ip6 length > 32 drop
            icmpv6 type 135-136 ip6 length 32 @th,208,48 != 0x%3$s drop
            icmpv6 type 136 @th,64,128 != 0x%1$s @th,64,128 != 0x%2$s drop
            ether type ip6 accept
            """;

    /** Returns the commands that create the chain, or replace its rules. */
    String create(String table) {
        var colons = HexFormat.ofDelimiter(":").formatHex(HexFormat.of().parseHex(mac));
        var rules = new StringBuilder("ether saddr != %s drop\n".formatted(colons));
        of(IpFamily.IPV4).forEach(address -> rules.append(IPV4.formatted(address, colons)));
        for (var address : of(IpFamily.IPV6)) {
            var hex = HexFormat.of().formatHex(address.toInetAddress().getAddress());
            rules.append(IPV6.formatted(hex, linkLocal(), mac));
        }
        return declare(table, port)
                + "flush chain %1$s port_%2$d\ntable %1$s {\nchain port_%2$d {\n%3$sdrop\n}\n}\n"
                        .formatted(table, port, rules);
    }

    private List<IpAddress> of(IpFamily family) {
        return addresses.stream().filter(each -> each.family() == family).toList();
    }

    /** Returns the address that the kernel derives from the MAC address (RFC 4291, appendix A). */
    private String linkLocal() {
        return "fe80000000000000%02x%sfffe%s"
                .formatted(
                        HexFormat.fromHexDigits(mac, 0, 2) ^ 2,
                        mac.substring(2, 6),
                        mac.substring(6));
    }

    private static String declare(String table, int port) {
        return "add chain %1$s port_%2$d\nadd element %1$s ports { %2$d : jump port_%2$d }\n"
                .formatted(table, port);
    }

    /** Returns the commands that delete a port's chain, if it exists. */
    static String remove(String table, int port) {
        return declare(table, port)
                + "delete element %1$s ports { %2$d }\ndelete chain %1$s port_%2$d\n"
                        .formatted(table, port);
    }
}
