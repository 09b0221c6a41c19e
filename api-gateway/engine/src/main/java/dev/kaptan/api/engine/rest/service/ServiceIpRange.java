package dev.kaptan.api.engine.rest.service;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.Ipv4Address;
import dev.kaptan.helpers.net.Ipv4Cidr;

import java.util.List;

/** An IPv4 Service range. Its first and last addresses are never assigned. */
public record ServiceIpRange(Ipv4Cidr cidr) {

    public ServiceIpRange {
        if (cidr.prefix() < 2 || cidr.prefix() > 30) {
            throw new IllegalArgumentException(
                    "a range must have a prefix length from 2 to 30, not " + cidr.prefix());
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
        if (found.isEmpty() || found.getFirst().cidr.prefix() < 12) {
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
        try {
            return List.of(new ServiceIpRange(Ipv4Cidr.parse(cidr)));
        } catch (IllegalArgumentException unusable) {
            return List.of();
        }
    }

    /** Returns the number of assignable addresses. */
    public int size() {
        return cidr.size() - 2;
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
        return cidr.first().plus(1 + index).toString();
    }

    public boolean contains(String ip) {
        if (!IpAddress.isIpv4(ip)) {
            return false;
        }
        var address = Ipv4Address.parse(ip);
        return cidr.contains(address)
                && !address.equals(cidr.first())
                && !address.equals(cidr.last());
    }

    @Override
    public String toString() {
        return cidr.toString();
    }
}
