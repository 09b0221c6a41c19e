package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.Ipv4Address;
import dev.kaptan.helpers.net.Ipv4Cidr;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Validates and parses IPv4 addresses and CIDRs, so that no unchecked text reaches an nftables
 * rule.
 */
public final class Ipv4Addresses {

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern ADDRESS = Pattern.compile(BYTE + "(\\." + BYTE + "){3}");
    private static final Pattern RANGE = Pattern.compile(ADDRESS.pattern() + "/(3[0-2]|[12]?\\d)");

    /** Matches an IPv4 CIDR with optional leading zeros, which the API server accepts. */
    private static final Pattern PADDED_RANGE =
            Pattern.compile("0*" + BYTE + "(\\.0*" + BYTE + "){3}/0*(3[0-2]|[12]?\\d)");

    /** The "this network", loopback, link-local, multicast and reserved ranges. */
    private static final List<String> SPECIAL =
            List.of("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3");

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
        return Ipv4Cidr.parse(range).contains(Ipv4Address.parse(address));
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
        var part = Ipv4Cidr.parse(range);
        var whole = Ipv4Cidr.parse(larger);
        return whole.prefix() < part.prefix() && whole.contains(part);
    }

    /** Returns the lowest address of a CIDR. */
    public static String first(String range) {
        return Ipv4Cidr.parse(range).first().toString();
    }

    /** Returns the highest address of a CIDR. */
    public static String last(String range) {
        return Ipv4Cidr.parse(range).last().toString();
    }

    /** Converts an address to a number, with the first octet in the highest bits. */
    public static int number(String address) {
        return Ipv4Address.parse(address).bits();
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
        return new Ipv4Address((int) address).toString();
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
                        .map(Ipv4Cidr::parse)
                        .sorted(
                                Comparator.comparingLong((Ipv4Cidr cidr) -> cidr.first().number())
                                        .thenComparingInt(Ipv4Cidr::prefix))
                        .toList();
        var kept = new ArrayList<Ipv4Cidr>();
        for (var cidr : sorted) {
            if (kept.isEmpty() || !kept.getLast().contains(cidr)) {
                kept.add(cidr);
            }
        }
        return kept.stream().map(Ipv4Cidr::toString).toList();
    }
}
