package dev.kaptan.network.proxy;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Validates and parses IPv4 addresses and CIDRs. Other input never reaches an nftables rule. */
public final class Ipv4Addresses {

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern ADDRESS = Pattern.compile(BYTE + "(\\." + BYTE + "){3}");
    private static final Pattern RANGE = Pattern.compile(ADDRESS.pattern() + "/(3[0-2]|[12]?\\d)");

    /** The API server accepts leading zeros and ignores them. */
    private static final Pattern PADDED_RANGE =
            Pattern.compile("0*" + BYTE + "(\\.0*" + BYTE + "){3}/0*(3[0-2]|[12]?\\d)");

    /** The "this network", loopback, link-local, multicast and reserved ranges. */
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

    /** Returns whether the text is a dotted-decimal IPv4 address. */
    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** Returns whether the text is an IPv4 CIDR such as 10.0.0.0/8. */
    public static boolean isCidr(String text) {
        return RANGE.matcher(text).matches();
    }

    /** Returns whether a CIDR contains an address. */
    public static boolean isWithin(String address, String range) {
        return Cidr.parse(range).contains(Cidr.parse(address + "/32"));
    }

    /**
     * Returns whether the address is outside the loopback, link-local, multicast and reserved
     * ranges.
     */
    public static boolean isRoutableUnicast(String address) {
        return SPECIAL.stream().noneMatch(cidr -> isWithin(address, cidr));
    }

    /** Returns whether a CIDR lies within a strictly larger one. */
    public static boolean isPartOf(String range, String larger) {
        var part = Cidr.parse(range);
        var whole = Cidr.parse(larger);
        return whole.prefix() < part.prefix() && whole.contains(part);
    }

    /** Returns the lowest address of a CIDR. */
    public static String first(String range) {
        return text(Cidr.parse(range).first());
    }

    /** Returns the highest address of a CIDR. */
    public static String last(String range) {
        return text(Cidr.parse(range).last());
    }

    /** Converts an address to a number, with the first octet in the highest bits. */
    public static int number(String address) {
        int number = 0;
        for (var part : address.split("\\.", -1)) {
            number = number << 8 | Integer.parseInt(part);
        }
        return number;
    }

    /**
     * Parses an address like {@code 0100007F} from {@code /proc/net}, which is in native byte
     * order.
     */
    public static String fromProcHex(String hexadecimal) {
        int number = Integer.parseUnsignedInt(hexadecimal, 16);
        boolean backwards = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;
        return text(Integer.toUnsignedLong(backwards ? Integer.reverseBytes(number) : number));
    }

    /** Formats the lowest 32 bits as a dotted-decimal address. */
    public static String text(long address) {
        return "%d.%d.%d.%d"
                .formatted(
                        address >> 24 & 0xff,
                        address >> 16 & 0xff,
                        address >> 8 & 0xff,
                        address & 0xff);
    }

    /**
     * Formats CIDRs for nftables, dropping those contained in another, because nftables rejects
     * overlaps.
     */
    public static List<String> disjoint(List<String> ranges) {
        var sorted =
                ranges.stream()
                        .map(String::strip)
                        .filter(cidr -> PADDED_RANGE.matcher(cidr).matches())
                        .map(Cidr::parse)
                        .sorted(
                                Comparator.comparingLong(Cidr::first)
                                        .thenComparingInt(Cidr::prefix))
                        .toList();
        var kept = new ArrayList<Cidr>();
        for (var cidr : sorted) {
            if (kept.isEmpty() || !kept.getLast().contains(cidr)) {
                kept.add(cidr);
            }
        }
        return kept.stream().map(Cidr::toString).toList();
    }
}
