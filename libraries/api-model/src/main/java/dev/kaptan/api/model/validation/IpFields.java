package dev.kaptan.api.model.validation;

import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import java.util.List;
import java.util.stream.Stream;

/**
 * Validates fields that hold an IP address or a CIDR (KEP-4858). Addresses are validated strictly
 * in every release.
 */
public final class IpFields {
    public static final String INVALID_ADDRESS =
            "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";
    public static final String INVALID_CIDR =
            "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";

    private IpFields() {}

    /**
     * Returns the errors of an address. Programs disagree on what leading zeros and IPv4-mapped
     * addresses mean.
     */
    public static List<String> address(String text) {
        IpAddress address = IpAddress.parseOrNull(text);
        if (address == null) {
            return List.of(
                    IpPrefix.parseLenient(text + "/0") == null
                            ? INVALID_ADDRESS
                            : "must not have leading 0s");
        }
        return isMapped(address) ? List.of("must not be an IPv4-mapped IPv6 address") : List.of();
    }

    private static boolean isMapped(IpAddress address) {
        return IpPrefix.parse("::ffff:0:0/96").contains(address);
    }

    /** Like {@link #address}, but also requires the canonical form (RFC 5952). */
    public static List<String> canonicalAddress(String text) {
        List<String> wrong = address(text);
        return wrong.isEmpty() ? requireForm(text, IpAddress.parse(text)) : wrong;
    }

    private static List<String> requireForm(String text, Object canonical) {
        return text.equals(canonical.toString())
                ? List.of()
                : List.of("must be in canonical form (\"" + canonical + "\")");
    }

    /**
     * Returns the errors of an address that traffic may be sent to. Multicast addresses are allowed
     * unless they are link-local.
     */
    public static List<String> endpointAddress(String text) {
        List<String> wrong = address(text);
        if (!wrong.isEmpty()) {
            return wrong;
        }
        var address = IpAddress.parse(text).toInetAddress();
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

    /** Returns the errors of a CIDR in a field that predates strict validation. */
    public static List<String> cidr(String text, KubernetesRelease release) {
        if (IpPrefix.parseLenient(text) == null) {
            return List.of(INVALID_CIDR);
        }
        return release.enables(FeatureGate.STRICT_IP_CIDR_VALIDATION)
                ? strictCidr(text)
                : List.of();
    }

    private static List<String> strictCidr(String text) {
        IpPrefix range = IpPrefix.parseOrNull(text);
        if (range == null) {
            return List.of(
                    IpPrefix.parseLenient(text) == null
                            ? INVALID_CIDR
                            : "must not have leading 0s in IP or prefix length");
        }
        if (isMapped(range.address())) {
            return List.of("must not have an IPv4-mapped IPv6 address");
        }
        return range.equals(range.masked())
                ? List.of()
                : List.of("must not have bits set beyond the prefix length");
    }

    public static List<String> canonicalCidr(String text) {
        List<String> wrong = strictCidr(text);
        return wrong.isEmpty() ? requireForm(text, IpPrefix.parse(text)) : wrong;
    }

    /** Requires at most one address or CIDR of each family. */
    public static void requireDistinctFamilies(Field list, List<String> values, String what) {
        long families = values.stream().map(text -> text.contains(":")).distinct().count();
        list.invalidIf(
                families < values.size(),
                "may specify no more than one " + what + " for each IP family");
    }

    /** Returns a warning for each IPv6 address that is not in canonical form. */
    public static Stream<String> addressWarnings(Stream<Field> addresses) {
        return addresses
                .filter(each ->
                        IpAddress.isIpv6(each.text())
                                && !each.is(IpAddress.parse(each.text()).toString()))
                .map(each ->
                        each.warning(
                                "IPv6 address \"%s\" should be in RFC 5952 canonical format (\"%s\")"
                                        .formatted(each.text(), IpAddress.parse(each.text()))));
    }

    /** Returns the warnings for a CIDR that is ambiguous or not in canonical form. */
    public static Stream<String> cidrWarnings(Field cidr) {
        String text = cidr.text();
        IpPrefix range = IpPrefix.parseLenient(text);
        if (range == null) {
            return Stream.empty();
        }
        if (!range.equals(range.masked())) {
            return Stream.of(
                    cidr.warning(
                            "CIDR value \"%s\" is ambiguous in this context (should be \"%s\" or \"%s/%d\"?)"
                                    .formatted(
                                            text,
                                            range.masked(),
                                            range.address(),
                                            range.address().bits())));
        }
        String message =
                IpPrefix.parseOrNull(text) == null
                        ? "non-standard CIDR value \"%s\" will be considered invalid in a future"
                                + " Kubernetes release: use \"%s\""
                        : "IPv6 CIDR value \"%s\" should be in RFC 5952 canonical format (\"%s\")";
        return text.equals(range.toString())
                ? Stream.empty()
                : Stream.of(cidr.warning(message.formatted(text, range)));
    }
}
