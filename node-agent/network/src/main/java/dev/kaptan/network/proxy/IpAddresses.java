package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.net.SocketTable;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates and parses addresses and CIDRs, so that no unchecked text reaches an nftables rule.
 * Results are canonical, because two spellings of one set element would fail a whole transaction.
 */
public final class IpAddresses {

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(BYTE + "(\\." + BYTE + "){3}");

    /** The "this network", loopback, link-local, multicast and reserved ranges. */
    private static final List<IpPrefix> SPECIAL =
            Stream.of(
                            "0.0.0.0/8",
                            "127.0.0.0/8",
                            "169.254.0.0/16",
                            "224.0.0.0/3",
                            "::/96",
                            "fe80::/10",
                            "ff00::/8")
                    .map(IpPrefix::parse)
                    .toList();

    private IpAddresses() {}

    /** Returns the canonical form of an address, or null if it is not one of that family. */
    public static @Nullable String canonical(IpFamily family, @Nullable String text) {
        if (text == null || IpFamily.of(text) != family) {
            return null;
        }
        if (family == IpFamily.IPV4) {
            return IPV4.matcher(text).matches() ? text : null;
        }
        var address = IpAddress.parseOrNull(text);
        return address == null || address.isIpv4Mapped() ? null : address.toString();
    }

    /** Returns the distinct addresses of a family, in their canonical form. */
    public static List<String> select(IpFamily family, Stream<String> texts) {
        return texts.map(text -> canonical(family, text))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    static String loopback(IpFamily family) {
        return family.select("127.0.0.1", "::1");
    }

    static String unspecified(IpFamily family) {
        return family.select("0.0.0.0", "::");
    }

    /** Returns whether a CIDR contains an address. */
    public static boolean isWithin(String address, String range) {
        return IpPrefix.parse(range).contains(IpAddress.parse(address));
    }

    /**
     * Returns whether the address is outside the loopback, link-local, multicast and reserved
     * ranges.
     */
    public static boolean isRoutableUnicast(String address) {
        var parsed = IpAddress.parse(address);
        return SPECIAL.stream().noneMatch(range -> range.contains(parsed));
    }

    /** Returns whether a text is a CIDR within a strictly larger one. */
    public static boolean isPartOf(String text, String larger) {
        var part = IpPrefix.parseOrNull(text);
        return part != null && IpPrefix.parse(larger).strictlyContains(part);
    }

    /** Returns the lowest address of a CIDR. */
    public static String first(String range) {
        return IpPrefix.parse(range).at(0).toString();
    }

    /** Returns the highest address of a CIDR. */
    public static String last(String range) {
        var parsed = IpPrefix.parse(range);
        var size = BigInteger.TWO.pow(parsed.address().bits() - parsed.prefix());
        return parsed.at(0).plus(size.subtract(BigInteger.ONE)).toString();
    }

    /**
     * Returns 32 bits that stand for an address in marks and identifiers. An IPv4 address is its
     * own ID. An IPv6 address is hashed into 224.0.0.0/3, where no IPv4 host is; the addresses of
     * one /112 differ in the lower half of their IDs.
     */
    public static int id(String address) {
        var words = ByteBuffer.wrap(IpAddress.parse(address).toInetAddress().getAddress());
        int id = words.getInt();
        while (words.hasRemaining()) {
            id = (Integer.rotateLeft(id * 0x9e3779b1, 15) + words.getInt()) | 0xe0000000;
        }
        return id;
    }

    /**
     * Parses an address like {@code 0100007F} from {@code /proc/net}, whose 32-bit words are in
     * native byte order. An IPv4-mapped address becomes an IPv4 address.
     */
    public static String fromProcHex(String hexadecimal) {
        return IpAddress.of(SocketTable.address(hexadecimal)).toString();
    }

    /** Returns the address with a {@link IpAddress#number}. */
    public static IpAddress numbered(IpFamily family, BigInteger number) {
        return IpAddress.parse(unspecified(family)).plus(number);
    }

    /**
     * Formats the CIDRs of a family for nftables, dropping those contained in another, because
     * nftables rejects overlaps.
     */
    public static List<String> disjoint(IpFamily family, List<String> ranges) {
        var sorted =
                ranges.stream()
                        .map(cidr -> IpPrefix.parseLenient(cidr.strip()))
                        .filter(Objects::nonNull)
                        .filter(cidr -> cidr.family() == family)
                        .map(IpPrefix::masked)
                        .sorted(
                                Comparator.comparing((IpPrefix cidr) -> cidr.address().number())
                                        .thenComparingInt(IpPrefix::prefix))
                        .toList();
        var kept = new ArrayList<IpPrefix>();
        for (var cidr : sorted) {
            if (kept.isEmpty() || !kept.getLast().contains(cidr)) {
                kept.add(cidr);
            }
        }
        return kept.stream().map(IpPrefix::toString).toList();
    }
}
