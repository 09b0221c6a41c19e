package dev.kaptan.helpers.net;

/** An IPv4 address. The first octet is the most significant byte of {@code bits}. */
public record Ipv4Address(int bits) {

    /**
     * Parses dotted-decimal notation. Like the API server, ignores leading zeros.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Ipv4Address parse(String text) {
        String[] parts = text.split("\\.", -1);
        int bits = 0;
        for (String part : parts) {
            bits = bits << 8 | octet(part, text);
        }
        if (parts.length != 4) {
            throw new IllegalArgumentException("an IPv4 address has four parts, is " + text);
        }
        return new Ipv4Address(bits);
    }

    private static int octet(String part, String text) {
        int value = part.isEmpty() ? 256 : 0;
        for (int i = 0; i < part.length() && value <= 255; i++) {
            char digit = part.charAt(i);
            value = digit >= '0' && digit <= '9' ? 10 * value + digit - '0' : 256;
        }
        if (value > 255) {
            throw new IllegalArgumentException(
                    "an IPv4 address must not have \"" + part + "\": " + text);
        }
        return value;
    }

    /** Returns the address as an unsigned number. */
    public long number() {
        return Integer.toUnsignedLong(bits);
    }

    public Ipv4Address plus(int distance) {
        return new Ipv4Address(bits + distance);
    }

    @Override
    public String toString() {
        return (bits >>> 24)
                + "."
                + (bits >>> 16 & 255)
                + "."
                + (bits >>> 8 & 255)
                + "."
                + (bits & 255);
    }
}
