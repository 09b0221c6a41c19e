package dev.kaptan.helpers.net;

import dev.kaptan.helpers.GoStrings;
import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** An IP address with a prefix length, such as {@code 10.0.0.5/8}. */
public record IpPrefix(IpAddress address, int prefix) {

    /**
     * Parses CIDR notation.
     *
     * @throws UserException with Go's message if the text is invalid
     */
    public static IpPrefix parse(String text) {
        int slash = text.lastIndexOf('/');
        if (slash < 0) {
            throw parseError(text, "no '/'");
        }
        IpAddress address;
        try {
            address = IpAddress.parse(text.substring(0, slash));
        } catch (IllegalArgumentException e) {
            throw parseError(text, String.valueOf(e.getMessage()));
        }
        String bits = text.substring(slash + 1);
        boolean number = bits.matches("0|[1-9][0-9]{0,8}");
        if (!number) {
            throw parseError(text, "bad bits after slash: " + GoStrings.quote(bits));
        }
        int prefix = Integer.parseInt(bits);
        if (prefix > address.bits()) {
            throw parseError(text, "prefix length out of range");
        }
        return new IpPrefix(address, prefix);
    }

    /** Like {@link #parse}, but returns null if the text is invalid. */
    public static @Nullable IpPrefix parseOrNull(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }

    /**
     * Like {@link #parseOrNull}, but ignores leading zeros in decimal numbers, as upstream does in
     * older API fields.
     */
    public static @Nullable IpPrefix parseLenient(String text) {
        var zeros = text.contains(":") ? "(/)0+(?=[0-9])" : "(^|[./])0+(?=[0-9])";
        return parseOrNull(text.replaceAll(zeros, "$1"));
    }

    /**
     * Parses the ranges of a cluster as upstream's flags give them, and clears their host bits.
     *
     * @param text one CIDR, or one of each family with a comma between them
     * @throws UserException if the text is anything else
     */
    public static List<IpPrefix> parseOnePerFamily(String text) {
        var ranges = new ArrayList<IpPrefix>();
        for (String each : text.split(",", -1)) {
            var range = parseLenient(each.strip());
            if (range == null
                    || range.address.isIpv4Mapped()
                    || ranges.stream().anyMatch(other -> other.family() == range.family())) {
                throw new UserException(
                        "'%s' is not a CIDR such as 10.244.0.0/16, or one of each IP family"
                                .formatted(text));
            }
            ranges.add(range.masked());
        }
        return List.copyOf(ranges);
    }

    /**
     * Parses {@code a.b.c.d/n} like {@link #parseLenient}, and clears the host bits.
     *
     * @throws UserException if the text is anything else
     */
    public static IpPrefix parseIpv4(String text) {
        return requireIpv4(text).masked();
    }

    /**
     * Parses an IPv4 CIDR and validates it like {@link #bridgeSubnet}.
     *
     * @throws UserException if the text is malformed or not a valid bridge subnet
     */
    public static IpPrefix parseSubnet(String text) {
        var range = requireIpv4(text);
        return bridgeSubnet(range.address, range.prefix);
    }

    private static IpPrefix requireIpv4(String text) {
        var range = parseLenient(text);
        if (range == null || range.family() != IpFamily.IPV4) {
            throw new UserException(
                    "'" + text + "' is not a valid IPv4 CIDR such as 10.244.0.0/16");
        }
        return range;
    }

    /**
     * Creates an IPv4 range that is valid as the subnet of a network bridge.
     *
     * @throws UserException if the prefix length is not 8 to 30, or host bits are set
     */
    public static IpPrefix bridgeSubnet(IpAddress first, int prefix) {
        if (prefix < 8 || prefix > 30) {
            throw new UserException("prefix must be 8 to 30, is " + prefix);
        }
        if (!first.masked(prefix).equals(first)) {
            throw new UserException("%s/%d must not have host bits set".formatted(first, prefix));
        }
        return new IpPrefix(first, prefix);
    }

    private static UserException parseError(String text, String detail) {
        return new UserException("netip.ParsePrefix(" + GoStrings.quote(text) + "): " + detail);
    }

    public boolean contains(IpAddress other) {
        return address.startsWith(other, prefix);
    }

    public boolean contains(IpPrefix other) {
        return other.prefix >= prefix && contains(other.address);
    }

    public boolean strictlyContains(IpPrefix other) {
        return other.prefix > prefix && contains(other.address);
    }

    public boolean overlaps(IpPrefix other) {
        return contains(other) || other.contains(this);
    }

    public IpFamily family() {
        return address.family();
    }

    public IpAddress first() {
        return address.masked(prefix);
    }

    public IpAddress last() {
        return subnet(prefix, 1).address.plus(-1);
    }

    /** Returns the first usable address, which is reserved for the default gateway. */
    public IpAddress gateway() {
        return at(1);
    }

    /** Returns the number of addresses, at most {@link Integer#MAX_VALUE}. */
    public int size() {
        int hostBits = address.bits() - prefix;
        return hostBits < Integer.SIZE - 1 ? 1 << hostBits : Integer.MAX_VALUE;
    }

    /** Returns the address at an offset from the start of this range. */
    public IpAddress at(long offset) {
        return first().plus(offset);
    }

    /** Returns the zero-based {@code index}th of this range's subnets with a prefix length. */
    public IpPrefix subnet(int length, long index) {
        var offset = BigInteger.valueOf(index).shiftLeft(address.bits() - length);
        return new IpPrefix(address.masked(prefix).plus(offset), length);
    }

    public IpPrefix masked() {
        return new IpPrefix(address.masked(prefix), prefix);
    }

    @Override
    public String toString() {
        return address + "/" + prefix;
    }
}
