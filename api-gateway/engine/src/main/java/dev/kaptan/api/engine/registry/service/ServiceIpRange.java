package dev.kaptan.api.engine.registry.service;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.regex.Pattern;

/**
 * An IPv4 Service range. Its first and last addresses are never assigned.
 *
 * @param base the network address as a number
 * @param prefixLength the number of network bits, for example 16
 */
public record ServiceIpRange(long base, int prefixLength) {

    private static final Pattern IPV4 =
            Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})");

    public ServiceIpRange {
        if (prefixLength < 2 || prefixLength > 30) {
            throw new IllegalArgumentException(
                    "a range must have a prefix length from 2 to 30, not " + prefixLength);
        }
    }

    /**
     * Parses the cluster's primary range, with a prefix length from 12 to 30.
     *
     * @param cidr for example {@code 10.96.0.0/16}
     * @throws IllegalArgumentException if the text is not such a range
     */
    public static ServiceIpRange parse(String cidr) {
        var found = ofIpv4(cidr);
        if (found.isEmpty() || found.getFirst().prefixLength() < 12) {
            throw new IllegalArgumentException(
                    "the service range must look like 10.96.0.0/16, with a prefix length from 12 to"
                            + " 30, not \""
                            + cidr
                            + "\"");
        }
        return found.getFirst();
    }

    /** Parses the range of a ServiceCIDR; returns none if it is IPv6 or has no usable address. */
    static List<ServiceIpRange> ofIpv4(String cidr) {
        int slash = cidr.indexOf('/');
        Long address = slash < 0 ? null : number(cidr.substring(0, slash));
        if (address == null || !cidr.substring(slash + 1).matches("\\d{1,2}")) {
            return List.of();
        }
        int length = Integer.parseInt(cidr.substring(slash + 1));
        if (length < 2 || length > 30) {
            return List.of();
        }
        long mask = (0xFFFFFFFFL << (32 - length)) & 0xFFFFFFFFL;
        return List.of(new ServiceIpRange(address & mask, length));
    }

    private static @Nullable Long number(String ip) {
        var matcher = IPV4.matcher(ip);
        if (!matcher.matches()) {
            return null;
        }
        long number = 0;
        for (int group = 1; group <= 4; group++) {
            int octet = Integer.parseInt(matcher.group(group));
            if (octet > 255) {
                return null;
            }
            number = number << 8 | octet;
        }
        return number;
    }

    /** Returns the number of assignable addresses. */
    public int size() {
        return (1 << (32 - prefixLength)) - 2;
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
        long ip = base + 1 + index;
        return "%d.%d.%d.%d".formatted(ip >> 24 & 255, ip >> 16 & 255, ip >> 8 & 255, ip & 255);
    }

    public boolean contains(String ip) {
        Long number = number(ip);
        return number != null && number > base && number <= base + size();
    }

    @Override
    public String toString() {
        long ip = base;
        return "%d.%d.%d.%d/%d"
                .formatted(ip >> 24 & 255, ip >> 16 & 255, ip >> 8 & 255, ip & 255, prefixLength);
    }
}
