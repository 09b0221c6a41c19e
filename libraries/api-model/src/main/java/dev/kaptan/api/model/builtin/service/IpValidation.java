package dev.kaptan.api.model.builtin.service;

import dev.kaptan.helpers.net.IpAddress;

import java.util.List;

/**
 * Validates endpoint and external IPs, and provides upstream's messages for invalid IPs and CIDRs.
 */
public final class IpValidation {

    public static final String INVALID_MESSAGE =
            "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";

    public static final String INVALID_CIDR_MESSAGE =
            "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";

    private IpValidation() {}

    /**
     * Returns why a valid address cannot be a Service's endpoint or external IP, or an empty list
     * if it can. Follows upstream's {@code ValidateEndpointIP}, which accepts multicast addresses
     * that are not link-local.
     */
    static List<String> specialAddressErrors(String text) {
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
}
