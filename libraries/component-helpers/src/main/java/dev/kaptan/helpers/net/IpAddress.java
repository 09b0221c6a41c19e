package dev.kaptan.helpers.net;

import dev.kaptan.helpers.GoStrings;
import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** An IPv4 or IPv6 address, parsed like Go's <a href="https://pkg.go.dev/net/netip">netip</a>. */
public final class IpAddress {

    private static final Pattern GROUP = Pattern.compile("[0-9a-fA-F]{1,4}");
    private static final int GROUPS = 8;

    private final byte[] bytes;

    IpAddress(byte[] bytes) {
        this.bytes = bytes.clone();
    }

    /**
     * Parses an address without a zone.
     *
     * @throws UserException with Go's message if the text is invalid
     */
    public static IpAddress parse(String text) {
        if (text.contains(":")) {
            return new IpAddress(parseIpv6(text));
        }
        if (text.contains(".")) {
            return new IpAddress(parseIpv4(text, text));
        }
        throw parseError(text, "unable to parse IP");
    }

    /** Like {@link #parse}, but returns null if the text is invalid. */
    public static @Nullable IpAddress parseOrNull(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }

    /**
     * Parses an IPv4 address. Like the API server in older fields, it ignores leading zeros.
     *
     * @throws UserException with Go's message if the text is anything else
     */
    public static IpAddress parseIpv4(String text) {
        return new IpAddress(parseIpv4(text.replaceAll("(^|\\.)0+(?=[0-9])", "$1"), text));
    }

    /** Returns the IPv4 address whose first octet is the most significant byte. */
    public static IpAddress ofInt(int value) {
        return new IpAddress(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
    }

    /** Returns the last 32 bits. For an IPv4 address, it is the inverse of {@link #ofInt}. */
    public int intValue() {
        return ByteBuffer.wrap(bytes).getInt(bytes.length - Integer.BYTES);
    }

    /** Returns an IPv6 address in the form of RFC 5952, and any other text unchanged. */
    public static String canonical(String text) {
        return isIpv6(text) ? parse(text).toString() : text;
    }

    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    public static String withPort(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    public static boolean isValid(String text) {
        return parseOrNull(text) != null;
    }

    public static boolean isIpv4(String text) {
        return !text.contains(":") && isValid(text);
    }

    public static boolean isIpv6(String text) {
        return text.contains(":") && isValid(text);
    }

    private static byte[] parseIpv4(String part, String text) {
        String[] fields = part.split("\\.", -1);
        byte[] bytes = new byte[4];
        for (int index = 0; index < fields.length; index++) {
            String field = fields[index];
            if (field.isEmpty()) {
                throw parseError(text, "IPv4 field must have at least one digit");
            }
            if (!field.chars().allMatch(digit -> digit >= '0' && digit <= '9')) {
                throw parseError(text, "unexpected character");
            }
            if (field.length() > 1 && field.startsWith("0")) {
                throw parseError(text, "IPv4 field has octet with leading zero");
            }
            if (field.length() > 3 || Integer.parseInt(field) > 255) {
                throw parseError(text, "IPv4 field has value >255");
            }
            if (index > 3) {
                throw parseError(text, "IPv4 address too long");
            }
            bytes[index] = (byte) Integer.parseInt(field);
        }
        if (fields.length < 4) {
            throw parseError(text, "IPv4 address too short");
        }
        return bytes;
    }

    private static byte[] parseIpv6(String text) {
        int gap = text.indexOf("::");
        if (gap >= 0 && text.indexOf("::", gap + 1) >= 0) {
            throw parseError(text, "multiple :: in address");
        }
        if (gap >= 0 && text.lastIndexOf('.', gap) >= 0) {
            throw parseError(
                    text, "embedded IPv4 address must replace the final 2 fields of the address");
        }
        byte[] head = groups(gap < 0 ? text : text.substring(0, gap), text);
        byte[] tail = gap < 0 ? new byte[0] : groups(text.substring(gap + 2), text);
        int length = head.length + tail.length;
        if (length > 2 * GROUPS) {
            throw parseError(text, "trailing garbage after address");
        }
        if (gap < 0 && length < 2 * GROUPS) {
            throw parseError(text, "address string too short");
        }
        if (gap >= 0 && length == 2 * GROUPS) {
            throw parseError(text, "the :: must expand to at least one field of zeros");
        }
        byte[] bytes = Arrays.copyOf(head, 2 * GROUPS);
        System.arraycopy(tail, 0, bytes, bytes.length - tail.length, tail.length);
        return bytes;
    }

    private static byte[] groups(String part, String text) {
        if (part.isEmpty()) {
            return new byte[0];
        }
        String[] groups = part.split(":", -1);
        if (groups.length > GROUPS) {
            throw parseError(text, "trailing garbage after address");
        }
        byte[] bytes = new byte[2 * groups.length + 2];
        int length = 0;
        for (int index = 0; index < groups.length; index++) {
            String group = groups[index];
            if (index == groups.length - 1 && group.contains(".")) {
                System.arraycopy(parseIpv4(group, text), 0, bytes, length, 4);
                length += 4;
            } else if (GROUP.matcher(group).matches()) {
                int number = HexFormat.fromHexDigits(group);
                bytes[length++] = (byte) (number >> 8);
                bytes[length++] = (byte) number;
            } else {
                String detail = "each colon-separated field must have at least one digit";
                throw parseError(text, group.isEmpty() ? detail : "unexpected character");
            }
        }
        return Arrays.copyOf(bytes, length);
    }

    private static UserException parseError(String text, String detail) {
        return new UserException("ParseAddr(" + GoStrings.quote(text) + "): " + detail);
    }

    public IpFamily family() {
        return bytes.length == 4 ? IpFamily.IPV4 : IpFamily.IPV6;
    }

    /** Returns the address that is {@code distance} higher, wrapping around at either end. */
    public IpAddress plus(BigInteger distance) {
        var size = BigInteger.ONE.shiftLeft(bits());
        byte[] sum = number().add(distance).mod(size).add(size).toByteArray();
        return new IpAddress(Arrays.copyOfRange(sum, sum.length - bytes.length, sum.length));
    }

    /** Like {@link #plus(BigInteger)}. */
    public IpAddress plus(long distance) {
        return plus(BigInteger.valueOf(distance));
    }

    /** Returns the address as an unsigned number. */
    public BigInteger number() {
        return new BigInteger(1, bytes);
    }

    public int bits() {
        return 8 * bytes.length;
    }

    /** Returns whether this is an IPv4-mapped IPv6 address such as {@code ::ffff:1.2.3.4}. */
    public boolean isIpv4Mapped() {
        return bytes.length == 2 * GROUPS
                && bytes[10] == -1
                && bytes[11] == -1
                && startsWith(new IpAddress(new byte[2 * GROUPS]), 80);
    }

    /** Converts an IPv4-mapped IPv6 address to IPv4. Returns any other address unchanged. */
    public IpAddress unmapped() {
        return isIpv4Mapped() ? new IpAddress(Arrays.copyOfRange(bytes, 12, 16)) : this;
    }

    /** Converts an {@link InetAddress}, without its zone. */
    public static IpAddress of(InetAddress address) {
        return new IpAddress(address.getAddress());
    }

    /** Converts to an {@link InetAddress}. An IPv4-mapped IPv6 address becomes an IPv4 address. */
    public InetAddress toInetAddress() {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("an address has 4 or 16 bytes", impossible);
        }
    }

    /**
     * Returns whether both addresses have the same family and the same first {@code prefix} bits.
     */
    boolean startsWith(IpAddress other, int prefix) {
        return bytes.length == other.bytes.length
                && Arrays.equals(masked(prefix).bytes, other.masked(prefix).bytes);
    }

    IpAddress masked(int prefix) {
        byte[] network = bytes.clone();
        for (int index = 0; index < network.length; index++) {
            int kept = Math.clamp(prefix - 8L * index, 0, 8);
            network[index] &= (byte) (0xff00 >> kept);
        }
        return new IpAddress(network);
    }

    public boolean unspecified() {
        return startsWith(new IpAddress(new byte[bytes.length]), bits());
    }

    public boolean loopback() {
        return bytes.length == 4 ? bytes[0] == 127 : toString().equals("::1");
    }

    public boolean multicast() {
        return bytes.length == 4 ? (bytes[0] & 0xf0) == 0xe0 : bytes[0] == -1;
    }

    public boolean linkLocalMulticast() {
        return bytes.length == 4
                ? startsWith(new IpAddress(new byte[] {(byte) 224, 0, 0, 0}), 24)
                : bytes[0] == -1 && (bytes[1] & 0x0f) == 2;
    }

    public boolean linkLocalUnicast() {
        return bytes.length == 4
                ? startsWith(new IpAddress(new byte[] {(byte) 169, (byte) 254, 0, 0}), 16)
                : bytes[0] == (byte) 0xfe && (bytes[1] & 0xc0) == 0x80;
    }

    public boolean globalUnicast() {
        return !unspecified()
                && !loopback()
                && !multicast()
                && !linkLocalUnicast()
                && !toString().equals("255.255.255.255");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof IpAddress address && Arrays.equals(bytes, address.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Returns the canonical form of RFC 5952. */
    @Override
    public String toString() {
        if (bytes.length == 4) {
            return (bytes[0] & 255)
                    + "."
                    + (bytes[1] & 255)
                    + "."
                    + (bytes[2] & 255)
                    + "."
                    + (bytes[3] & 255);
        }
        int start = -1;
        int longest = 1;
        for (int from = 0; from < GROUPS; from++) {
            int end = from;
            while (end < GROUPS && group(end) == 0) {
                end++;
            }
            if (end - from > longest) {
                start = from;
                longest = end - from;
            }
        }
        return start < 0
                ? groups(0, GROUPS)
                : groups(0, start) + "::" + groups(start + longest, GROUPS);
    }

    private int group(int index) {
        return (bytes[2 * index] & 255) << 8 | bytes[2 * index + 1] & 255;
    }

    private String groups(int from, int to) {
        var text = new StringBuilder();
        for (int index = from; index < to; index++) {
            text.append(index == from ? "" : ":").append(Integer.toHexString(group(index)));
        }
        return text.toString();
    }
}
