package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Adapts rules to the family of their table, so that each is written once. Rules use the keywords
 * of IPv4. A line that starts with {@code ip6} applies only to IPv6.
 */
public final class NftSyntax {

    /**
     * The rule that lets IPv6's counterpart of ARP pass. Such packets are never routed (RFC 4861),
     * and conntrack does not follow them.
     */
    public static final String ACCEPT_NEIGHBOR_DISCOVERY =
            "ip6 hoplimit 255 icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept";

    /**
     * The mark on packets from other cluster hosts to local Pods. The next four bits make others
     * masquerade or drop a packet: the service proxy, CNI's portmap plugin and kube-proxy.
     */
    public static final String FROM_OTHER_NODE = "0x800";

    private static final Pattern IPV6_LINE = Pattern.compile("(?m)^ *ip6 .*\n");
    private static final Pattern IP = Pattern.compile("(?<!\\S)ip(?= )");

    private NftSyntax() {}

    /** Returns a script in the keywords of a family. */
    public static String translate(IpFamily family, String script) {
        if (family == IpFamily.IPV4) {
            return IPV6_LINE.matcher(script).replaceAll("");
        }
        // Unlike ip6 nexthdr, meta l4proto skips extension headers.
        return IP.matcher(script.replace("ip protocol", "meta l4proto"))
                .replaceAll("ip6")
                .replace("ip6 ttl", "ip6 hoplimit")
                .replace("ipv4_addr", "ipv6_addr")
                .replace("icmp type", "icmpv6 type");
    }

    /** Returns a table's family and name, as commands take them. */
    static String table(IpFamily family, String name) {
        return family.select("ip ", "ip6 ") + name;
    }

    /** Returns a script that deletes the tables of both families, if they exist. */
    public static String deleteTables(String name) {
        return deleteTable(IpFamily.IPV4, name) + deleteTable(IpFamily.IPV6, name);
    }

    static String deleteTable(IpFamily family, String name) {
        return isSupported(family)
                ? "table %1$s\ndelete table %1$s\n".formatted(table(family, name))
                : "";
    }

    /** Returns whether the kernel has a family. If not, nftables may reject its tables. */
    static boolean isSupported(IpFamily family) {
        return family == IpFamily.IPV4 || Files.exists(Path.of("/proc/sys/net/ipv6"));
    }
}
