package dev.kaptan.api.model.builtin.service;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;

/** Parses and validates IP address literals. Hostnames are rejected, so no DNS lookup occurs. */
public final class IpLiterals {

    public static final String INVALID_MESSAGE =
            "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";

    private static final String OCTET = "(0|[1-9][0-9]?|1[0-9]{2}|2[0-4][0-9]|25[0-5])";
    private static final Pattern V4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

    private IpLiterals() {}

    public static boolean isValid(String text) {
        return V4.matcher(text).matches() || isIpv6(text);
    }

    /**
     * Parses an IP address literal.
     *
     * @throws IllegalArgumentException for any other text
     */
    public static InetAddress parse(String text) {
        if (!isValid(text)) {
            throw new IllegalArgumentException("no IP address: " + text);
        }
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException impossible) {
            throw new IllegalArgumentException("no IP address: " + text, impossible);
        }
    }

    /**
     * Returns why a valid address cannot be a Service's endpoint or external IP, or an empty list
     * if it can. Follows upstream's {@code ValidateEndpointIP}, which accepts multicast addresses
     * that are not link-local.
     */
    static List<String> specialAddressErrors(String text) {
        var address = parse(text);
        if (address.isAnyLocalAddress()) {
            return List.of("may not be unspecified (" + text + ")");
        }
        if (address.isLoopbackAddress()) {
            return List.of("may not be in the loopback range (127.0.0.0/8, ::1/128)");
        }
        if (address.isLinkLocalAddress()) {
            return List.of("may not be in the link-local range (169.254.0.0/16, fe80::/10)");
        }
        return address.isMCLinkLocal()
                ? List.of("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)")
                : List.of();
    }

    static boolean isIpv4(String text) {
        return V4.matcher(text).matches();
    }

    static boolean isIpv6(String text) {
        if (!text.contains(":") || text.contains(":::")) {
            return false;
        }
        int gap = text.indexOf("::");
        if (gap < 0) {
            return countGroups(text) == 8;
        }
        int before = countGroups(text.substring(0, gap));
        int behind = countGroups(text.substring(gap + 2));
        return before >= 0 && behind >= 0 && before + behind < 8;
    }

    /** Returns the number of 16-bit groups in the text, or -1 if it is malformed. */
    private static int countGroups(String text) {
        if (text.isEmpty()) {
            return 0;
        }
        int count = 0;
        String[] parts = text.split(":", -1);
        for (int i = 0; i < parts.length; i++) {
            boolean embedded = i == parts.length - 1 && V4.matcher(parts[i]).matches();
            if (!embedded && !parts[i].matches("[0-9a-fA-F]{1,4}")) {
                return -1;
            }
            count += embedded ? 2 : 1;
        }
        return count;
    }
}
