package dev.kaptan.api.model.builtin.service;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;

/**
 * A range of addresses, such as {@code 10.0.0.0/8} (RFC 4632).
 *
 * @param bits of the family's addresses, 32 or 128
 * @param prefix how many leading bits its addresses have in common
 * @param start these bits
 */
public record Cidr(int bits, int prefix, BigInteger start) {

    public static final String OBJECTION =
            "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";

    /** Null where the text is none. Leading zeros of decimals are let through, as upstream does. */
    public static @Nullable Cidr parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("[0-9]{1,3}")) {
            return null;
        }
        String stated = text.substring(0, slash);
        String address =
                stated.contains(":") ? stated : stated.replaceAll("(^|\\.)0+(?=[0-9])", "$1");
        int prefix = Integer.parseInt(text.substring(slash + 1));
        int bits = IpLiterals.v4(address) ? 32 : 128;
        if (!IpLiterals.valid(address) || prefix > bits) {
            return null;
        }
        var number = new BigInteger(1, IpLiterals.parse(address).getAddress());
        return new Cidr(bits, prefix, number.shiftRight(bits - prefix));
    }

    /**
     * Whether an address is within this range; never one of the other family.
     *
     * @throws IllegalArgumentException where the text is no address
     */
    public boolean contains(String ip) {
        byte[] address = IpLiterals.parse(ip).getAddress();
        return address.length * Byte.SIZE == bits
                && new BigInteger(1, address).shiftRight(bits - prefix).equals(start);
    }

    /** Whether the other range is within this one and smaller. */
    public boolean strictlyContains(Cidr other) {
        return bits == other.bits
                && prefix < other.prefix
                && other.start.shiftRight(other.prefix - prefix).equals(start);
    }
}
