package dev.kaptan.api.model.builtin.service;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;

/**
 * An IP address range such as {@code 10.0.0.0/8} (RFC 4632).
 *
 * @param bits the address length, 32 or 128
 * @param prefix the prefix length
 * @param start the prefix bits
 */
public record Cidr(int bits, int prefix, BigInteger start) {

    public static final String INVALID_MESSAGE =
            "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";

    /**
     * Parses a CIDR, or returns null if it is invalid. Like upstream, accepts leading zeros in
     * decimal numbers.
     */
    public static @Nullable Cidr parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("[0-9]{1,3}")) {
            return null;
        }
        String stated = text.substring(0, slash);
        String address =
                stated.contains(":") ? stated : stated.replaceAll("(^|\\.)0+(?=[0-9])", "$1");
        int prefix = Integer.parseInt(text.substring(slash + 1));
        int bits = IpLiterals.isIpv4(address) ? 32 : 128;
        if (!IpLiterals.isValid(address) || prefix > bits) {
            return null;
        }
        var number = new BigInteger(1, IpLiterals.parse(address).getAddress());
        return new Cidr(bits, prefix, number.shiftRight(bits - prefix));
    }

    /**
     * Returns whether an address is in this range, which is false for the other IP family.
     *
     * @throws IllegalArgumentException if the text is not an IP address
     */
    public boolean contains(String ip) {
        byte[] address = IpLiterals.parse(ip).getAddress();
        return address.length * Byte.SIZE == bits
                && new BigInteger(1, address).shiftRight(bits - prefix).equals(start);
    }

    /** Returns whether the other range is a strict subset of this one. */
    public boolean strictlyContains(Cidr other) {
        return bits == other.bits
                && prefix < other.prefix
                && other.start.shiftRight(other.prefix - prefix).equals(start);
    }
}
