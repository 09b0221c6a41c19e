package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.helpers.GoStrings;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The CEL functions for IP addresses and CIDRs. They reject IPv4-mapped IPv6 addresses and IPv6
 * zone IDs.
 */
final class IpFunctions {

    private static final String IP = "net.IP";
    private static final String CIDR = "net.CIDR";

    private IpFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.addForReceiver(String.class, "ip", (in, budget) -> ip(in[0]), "(string) " + IP);
        library.addForReceiver(
                IpPrefix.class, "ip", (in, budget) -> network(in[0]).address(), CIDR + ".() " + IP);
        library.add("isIP", (in, budget) -> succeeds(in[0], IpFunctions::ip), "(string) bool");
        library.add(
                "ip.isCanonical",
                (in, budget) -> ip(in[0]).toString().equals(in[0]),
                "(string) bool");
        library.add("family", (in, budget) -> address(in).bits() == 32 ? 4L : 6L, IP + ".() int");
        test(library, "isUnspecified", IpAddress::unspecified);
        test(library, "isLoopback", IpAddress::loopback);
        test(library, "isLinkLocalMulticast", IpAddress::linkLocalMulticast);
        test(library, "isLinkLocalUnicast", IpAddress::linkLocalUnicast);
        test(library, "isGlobalUnicast", IpAddress::globalUnicast);
        library.add("cidr", (in, budget) -> cidr(in[0]), "(string) " + CIDR);
        library.add("isCIDR", (in, budget) -> succeeds(in[0], IpFunctions::cidr), "(string) bool");
        library.add("masked", (in, budget) -> network(in[0]).masked(), CIDR + ".() " + CIDR);
        library.add(
                "prefixLength", (in, budget) -> (long) network(in[0]).prefix(), CIDR + ".() int");
        library.add(
                "containsIP",
                (in, budget) -> network(in[0]).contains(ip(in[1])),
                CIDR + ".(string) bool",
                CIDR + ".(" + IP + ") bool");
        library.add(
                "containsCIDR",
                (in, budget) -> network(in[0]).contains(cidr(in[1])),
                CIDR + ".(string) bool",
                CIDR + ".(" + CIDR + ") bool");
    }

    private static void test(FunctionLibrary library, String name, Predicate<IpAddress> holds) {
        library.add(name, (in, budget) -> holds.test(address(in)), IP + ".() bool");
    }

    private static IpAddress address(Object[] in) {
        return (IpAddress) in[0];
    }

    private static IpPrefix network(Object value) {
        return (IpPrefix) value;
    }

    private static boolean succeeds(Object text, Consumer<Object> conversion) {
        try {
            conversion.accept(text);
            return true;
        } catch (CelException failed) {
            return false;
        }
    }

    private static IpAddress ip(Object value) {
        if (value instanceof IpAddress address) {
            return address;
        }
        String text = StringFunctions.text(value);
        if (text.contains("%") && text.contains(":")) {
            throw new CelException(
                    "IP address " + GoStrings.quote(text) + " with zone value is not allowed");
        }
        try {
            IpAddress address = IpAddress.parse(text);
            rejectMapped(address, text, "");
            return address;
        } catch (IllegalArgumentException e) {
            throw new CelException(
                    "IP Address "
                            + GoStrings.quote(text)
                            + " parse error during conversion from string: "
                            + e.getMessage());
        }
    }

    private static void rejectMapped(IpAddress address, String text, String prefix) {
        if (address.isIpv4Mapped()) {
            throw new CelException(
                    prefix
                            + "IPv4-mapped IPv6 address "
                            + GoStrings.quote(text)
                            + " is not allowed");
        }
    }

    private static IpPrefix cidr(Object value) {
        if (value instanceof IpPrefix ipPrefix) {
            return ipPrefix;
        }
        String text = StringFunctions.text(value);
        String prefix = "network address parse error during conversion from string: ";
        try {
            IpPrefix ipPrefix = IpPrefix.parse(text);
            rejectMapped(ipPrefix.address(), text, prefix);
            return ipPrefix;
        } catch (IllegalArgumentException e) {
            // The doubled prefix is intentional: upstream's message has it twice.
            throw new CelException(prefix + prefix + e.getMessage());
        }
    }
}
