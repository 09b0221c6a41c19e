package dev.kaptan.helpers.net;

import dev.kaptan.helpers.UserException;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The IP families of a cluster, as the option {@code ip-family} names them. */
public enum ClusterIpFamily {
    IPV4,
    IPV6,
    /** Both, with IPv4 as the primary one. */
    DUAL;

    /** The IPv6 Service range, which is also kind's. */
    public static final String IPV6_SERVICE_RANGE = "fd00:10:96::/112";

    /**
     * Parses {@code ipv4}, {@code ipv6} or {@code dual}.
     *
     * @throws UserException if the text is anything else
     */
    public static ClusterIpFamily parse(String text) {
        return Stream.of(values())
                .filter(each -> each.toString().equals(text))
                .findFirst()
                .orElseThrow(() ->
                        new UserException(
                                "the IP family must be ipv4, ipv6 or dual, not '" + text + "'"));
    }

    /** Returns the value that describes the ranges of a cluster, in any order. */
    public static ClusterIpFamily of(List<IpPrefix> ranges) {
        return ranges.size() > 1 ? DUAL : ranges.getFirst().family().select(IPV4, IPV6);
    }

    /** Returns the values that belong to these families, the primary one first. */
    public List<String> select(String ipv4, String ipv6) {
        return switch (this) {
            case IPV4 -> List.of(ipv4);
            case IPV6 -> List.of(ipv6);
            case DUAL -> List.of(ipv4, ipv6);
        };
    }

    /** Like {@link #select}, with a comma between two values, as upstream's flags take them. */
    public String join(String ipv4, String ipv6) {
        return String.join(",", select(ipv4, ipv6));
    }

    /** Returns the Pod CIDRs that go with an IPv4 range, in the form of {@link #join}. */
    public String podRanges(IpPrefix range) {
        return join(range.toString(), Ipv6Ranges.ofPods(range).toString());
    }

    /** Like {@link #podRanges}, for cluster IPs or load balancer IPs. */
    public String serviceRanges(IpPrefix range) {
        return join(range.toString(), Ipv6Ranges.ofServices(range).toString());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
