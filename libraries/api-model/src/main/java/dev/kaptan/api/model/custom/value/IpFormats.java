package dev.kaptan.api.model.custom.value;

/**
 * Checks IP addresses and CIDRs like Go's {@code net.ParseIP} and {@code net.ParseCIDR}, which do
 * not allow zones.
 */
final class IpFormats {

    private static final int GROUPS = 8;

    private IpFormats() {}

    static boolean isAddress(String text) {
        return text.contains(":") ? isV6(text) : isV4(text);
    }

    static boolean isCidr(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !isAddress(text.substring(0, slash))) {
            return false;
        }
        int longest = text.substring(0, slash).contains(":") ? 128 : 32;
        return isDecimal(text.substring(slash + 1), longest);
    }

    /** Accepts a decimal number without leading zeros. */
    private static boolean isDecimal(String text, int max) {
        return text.matches("0|[1-9][0-9]{0,2}") && Integer.parseInt(text) <= max;
    }

    private static boolean isV4(String text) {
        String[] parts = text.split("\\.", -1);
        boolean valid = parts.length == 4;
        for (String part : parts) {
            valid &= isDecimal(part, 255);
        }
        return valid;
    }

    private static boolean isV6(String text) {
        int gap = text.indexOf("::");
        if (gap < 0) {
            return countGroups(text, true) == GROUPS;
        }
        int before = gap == 0 ? 0 : countGroups(text.substring(0, gap), false);
        String rest = text.substring(gap + 2);
        int after = rest.isEmpty() ? 0 : countGroups(rest, true);
        return before >= 0 && after >= 0 && before + after < GROUPS;
    }

    /**
     * Returns the number of 16-bit groups, or -1 if one is malformed. An IPv4 address counts as
     * two.
     */
    private static int countGroups(String text, boolean last) {
        String[] parts = text.split(":", -1);
        int count = parts.length;
        for (int i = 0; i < parts.length; i++) {
            if (last && i == parts.length - 1 && parts[i].contains(".")) {
                if (!isV4(parts[i])) {
                    return -1;
                }
                count++;
            } else if (!parts[i].matches("[0-9a-fA-F]{1,4}")) {
                return -1;
            }
        }
        return count;
    }
}
