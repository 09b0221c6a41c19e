package dev.kaptan.api.engine.rest.service;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;

import java.util.List;

/**
 * A Service range. Its first address is never assigned, nor the last one of an IPv4 range.
 *
 * @param cidr an IPv4 range from /2 to /30, or an IPv6 range from /64 to /126
 */
public record ServiceIpRange(IpPrefix cidr) {
    /** Addresses beyond the first 2^30 of a range are assigned only on request. */
    private static final int MAX_HOST_BITS = 30;

    public ServiceIpRange {
        if (!isUsable(cidr)) {
            throw new IllegalArgumentException("no Service can have an address in " + cidr);
        }
    }

    private static boolean isUsable(IpPrefix cidr) {
        return hostBits(cidr) >= 2
                && hostBits(cidr) <= (cidr.family() == IpFamily.IPV4 ? MAX_HOST_BITS : 64);
    }

    private static int hostBits(IpPrefix cidr) {
        return cidr.address().bits() - cidr.prefix();
    }

    /**
     * Parses the cluster's primary ranges. The family of the first is the default of Services.
     *
     * @param cidrs for example {@code 10.96.0.0/16} or {@code 10.96.0.0/16,fd00:10:96::/112}
     * @throws IllegalArgumentException if the text is not one range, or one of each family
     */
    public static List<ServiceIpRange> parse(String cidrs) {
        try {
            var ranges = IpPrefix.parseOnePerFamily(cidrs);
            if (ranges.stream().allMatch(each -> each.prefix() >= 12)) {
                return ranges.stream().map(ServiceIpRange::new).toList();
            }
        } catch (IllegalArgumentException malformed) {
            // Reported below.
        }
        throw new IllegalArgumentException(
                "the service range must look like 10.96.0.0/16 (/12 to /30) or fd00:10:96::/112"
                        + " (/64 to /126), or be one of each, not \""
                        + cidrs
                        + "\"");
    }

    /** Parses the range of a ServiceCIDR; returns none if it has no usable address. */
    static List<ServiceIpRange> ifUsable(String cidr) {
        var range = IpPrefix.parseLenient(cidr);
        return range != null && isUsable(range)
                ? List.of(new ServiceIpRange(range.masked()))
                : List.of();
    }

    public IpFamily family() {
        return cidr.family();
    }

    /** Returns the number of addresses from which one is chosen. */
    public int size() {
        return (1 << Math.min(hostBits(cidr), MAX_HOST_BITS)) - (family() == IpFamily.IPV4 ? 2 : 1);
    }

    /**
     * Returns the address at a zero-based index.
     *
     * @throws IllegalArgumentException if the index is out of range
     */
    public String at(int index) {
        if (index < 0 || index >= size()) {
            throw new IllegalArgumentException(
                    "place " + index + " is outside of a range of " + size());
        }
        return cidr.at(1 + index).toString();
    }

    public boolean contains(String ip) {
        var address = IpAddress.parseOrNull(ip);
        return address != null
                && cidr.contains(address)
                && !address.equals(cidr.at(0))
                && (family() == IpFamily.IPV6 || !address.equals(cidr.at(size() + 1)));
    }

    @Override
    public String toString() {
        return cidr.toString();
    }
}
