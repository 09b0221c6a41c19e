package dev.kaptan.network.proxy;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** IPv4 addresses and ranges as users write them; whatever else is given never reaches a rule. */
public final class Ipv4Addresses {

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern ADDRESS = Pattern.compile(BYTE + "(\\." + BYTE + "){3}");
    private static final Pattern RANGE = Pattern.compile(ADDRESS.pattern() + "/(3[0-2]|[12]?\\d)");

    /** As the API server takes it: zeros before numbers count for nothing. */
    private static final Pattern PADDED_RANGE =
            Pattern.compile("0*" + BYTE + "(\\.0*" + BYTE + "){3}/0*(3[0-2]|[12]?\\d)");

    /** Lead to the machine itself, to its neighbours without a router, or to nobody. */
    private static final List<String> SPECIAL =
            List.of("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3");

    private record Cidr(long first, int prefix) {

        static Cidr parse(String text) {
            int slash = text.indexOf('/');
            int prefix = Integer.parseInt(text.substring(slash + 1));
            long address = Integer.toUnsignedLong(number(text.substring(0, slash)));
            return new Cidr(address >> (32 - prefix) << (32 - prefix), prefix);
        }

        boolean contains(Cidr other) {
            return prefix <= other.prefix && other.first >> (32 - prefix) == first >> (32 - prefix);
        }

        long last() {
            return first | 0xffff_ffffL >> prefix;
        }

        @Override
        public String toString() {
            return text(first) + "/" + prefix;
        }
    }

    private Ipv4Addresses() {}

    /** Whether it is an IPv4 address in dotted decimals. */
    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** Whether it is an IPv4 range such as 10.0.0.0/8. */
    public static boolean isRange(String text) {
        return RANGE.matcher(text).matches();
    }

    /** Whether a range contains an address. */
    public static boolean isWithin(String address, String range) {
        return Cidr.parse(range).contains(Cidr.parse(address + "/32"));
    }

    /** Whether an address is one of a machine or Pod that others reach by it. */
    public static boolean isOrdinary(String address) {
        return SPECIAL.stream().noneMatch(range -> isWithin(address, range));
    }

    /** Whether a range lies within a larger one. */
    public static boolean isPartOf(String range, String larger) {
        var part = Cidr.parse(range);
        var whole = Cidr.parse(larger);
        return whole.prefix() < part.prefix() && whole.contains(part);
    }

    /** The lowest address of a range. */
    public static String first(String range) {
        return text(Cidr.parse(range).first());
    }

    /** The highest address of a range. */
    public static String last(String range) {
        return text(Cidr.parse(range).last());
    }

    /** An address as a number, whose highest bits are the first part. */
    public static int number(String address) {
        int number = 0;
        for (var part : address.split("\\.", -1)) {
            number = number << 8 | Integer.parseInt(part);
        }
        return number;
    }

    /** Reads {@code 0100007F} of {@code /proc/net}: a number of the machine's own byte order. */
    public static String ofKernel(String hexadecimal) {
        int number = Integer.parseUnsignedInt(hexadecimal, 16);
        boolean backwards = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;
        return text(Integer.toUnsignedLong(backwards ? Integer.reverseBytes(number) : number));
    }

    /** The dotted decimals of the lowest 32 bits. */
    public static String text(long address) {
        return "%d.%d.%d.%d"
                .formatted(
                        address >> 24 & 0xff,
                        address >> 16 & 0xff,
                        address >> 8 & 0xff,
                        address & 0xff);
    }

    /**
     * The ranges as nftables writes them, without those that lie within another: it takes no
     * overlaps.
     */
    public static List<String> disjoint(List<String> ranges) {
        var sorted =
                ranges.stream()
                        .map(String::strip)
                        .filter(range -> PADDED_RANGE.matcher(range).matches())
                        .map(Cidr::parse)
                        .sorted(
                                Comparator.comparingLong(Cidr::first)
                                        .thenComparingInt(Cidr::prefix))
                        .toList();
        var kept = new ArrayList<Cidr>();
        for (var range : sorted) {
            if (kept.isEmpty() || !kept.getLast().contains(range)) {
                kept.add(range);
            }
        }
        return kept.stream().map(Cidr::toString).toList();
    }
}
