package dev.kaptan.cel.library;

import dev.kaptan.cel.value.NamedValue;

/** An IP address with a prefix length, such as {@code 10.0.0.5/8}. */
record IpPrefix(IpAddress address, int prefix) implements NamedValue {

    /**
     * Parses CIDR notation.
     *
     * @throws IllegalArgumentException with Go's message if the text is invalid
     */
    static IpPrefix parse(String text) {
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
            throw parseError(text, "bad bits after slash: " + StringFunctions.quote(bits));
        }
        int prefix = Integer.parseInt(bits);
        if (prefix > address.bits()) {
            throw parseError(text, "prefix length out of range");
        }
        return new IpPrefix(address, prefix);
    }

    private static IllegalArgumentException parseError(String text, String detail) {
        return new IllegalArgumentException(
                "netip.ParsePrefix(" + StringFunctions.quote(text) + "): " + detail);
    }

    boolean contains(IpAddress other) {
        return address.startsWith(other, prefix);
    }

    boolean contains(IpPrefix other) {
        return other.prefix >= prefix && contains(other.address);
    }

    IpPrefix masked() {
        return new IpPrefix(address.masked(prefix), prefix);
    }

    @Override
    public String typeName() {
        return "net.CIDR";
    }

    @Override
    public String toString() {
        return address + "/" + prefix;
    }
}
