package dev.kaptan.helpers.net;

/**
 * A range of IPv4 addresses, for example {@code 10.244.0.0/16}. The constructor clears the host
 * bits of {@code first}.
 */
public record Ipv4Cidr(Ipv4Address first, int prefix) {
    public Ipv4Cidr {
        if (prefix < 0 || prefix > 32) {
            throw new IllegalArgumentException("prefix length " + prefix + " is not in 0..32");
        }
        first = new Ipv4Address(first.bits() & mask(prefix));
    }

    /**
     * Parses {@code a.b.c.d/n} and clears the host bits.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Ipv4Cidr parse(String text) {
        int slash = text.indexOf('/');
        try {
            return new Ipv4Cidr(
                    Ipv4Address.parse(text.substring(0, Math.max(slash, 0))),
                    Integer.parseInt(text.substring(slash + 1)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid IPv4 CIDR such as 10.244.0.0/16", e);
        }
    }

    /**
     * Creates a CIDR that is valid as the subnet of a network bridge.
     *
     * @throws IllegalArgumentException if the prefix length is not 8 to 30, or host bits are set
     */
    public static Ipv4Cidr subnet(Ipv4Address first, int prefix) {
        if (prefix < 8 || prefix > 30) {
            throw new IllegalArgumentException("prefix must be 8 to 30, is " + prefix);
        }
        if ((first.bits() & ~mask(prefix)) != 0) {
            throw new IllegalArgumentException(
                    "%s/%d must not have host bits set".formatted(first, prefix));
        }
        return new Ipv4Cidr(first, prefix);
    }

    /**
     * Parses a CIDR and validates it like {@link #subnet}.
     *
     * @throws IllegalArgumentException if the text is malformed or not a valid bridge subnet
     */
    public static Ipv4Cidr parseSubnet(String text) {
        String[] parts = text.split("/", -1);
        if (parts.length != 2 || !parts[1].matches("\\d{1,2}")) {
            throw new IllegalArgumentException("range must be like 10.244.0.0/16, is " + text);
        }
        return subnet(Ipv4Address.parse(parts[0]), Integer.parseInt(parts[1]));
    }

    private static int mask(int prefix) {
        return prefix == 0 ? 0 : -1 << (32 - prefix);
    }

    /** Returns the netmask, such as 255.255.0.0. */
    public Ipv4Address mask() {
        return new Ipv4Address(mask(prefix));
    }

    /** Returns the number of addresses, at most {@link Integer#MAX_VALUE}. */
    public int size() {
        return (int) Math.min(1L << (32 - prefix), Integer.MAX_VALUE);
    }

    /** Returns the first usable address, which is reserved for the default gateway. */
    public Ipv4Address gateway() {
        return first.plus(1);
    }

    public Ipv4Address last() {
        return new Ipv4Address(first.bits() | ~mask(prefix));
    }

    public boolean contains(Ipv4Address address) {
        return (address.bits() & mask(prefix)) == first.bits();
    }

    public boolean contains(Ipv4Cidr other) {
        return other.prefix >= prefix && contains(other.first);
    }

    public boolean overlaps(Ipv4Cidr other) {
        return contains(other) || other.contains(this);
    }

    @Override
    public String toString() {
        return first + "/" + prefix;
    }
}
