package dev.kaptan.api.engine.custom;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Upstream's priority of versions: stable ones first, then beta and alpha, each with the highest
 * number first; other names last, in alphabetical order.
 */
final class VersionOrder implements Comparator<String> {

    private static final Pattern VERSION =
            Pattern.compile("v([1-9][0-9]{0,17})(?:(alpha|beta)([1-9][0-9]{0,17}))?");

    private record Parsed(int stability, long major, long minor) {
        static Parsed of(String version) {
            Matcher parts = VERSION.matcher(version);
            if (!parts.matches()) {
                return new Parsed(0, 0, 0);
            }
            long major = Long.parseLong(parts.group(1));
            String phase = parts.group(2);
            return phase == null
                    ? new Parsed(3, major, 0)
                    : new Parsed(
                            phase.equals("beta") ? 2 : 1, major, Long.parseLong(parts.group(3)));
        }
    }

    private static final Comparator<Parsed> HIGHEST_FIRST =
            Comparator.comparingInt(Parsed::stability)
                    .thenComparingLong(Parsed::major)
                    .thenComparingLong(Parsed::minor)
                    .reversed();

    @Override
    public int compare(String one, String other) {
        if (one.equals(other)) {
            return 0;
        }
        int order = HIGHEST_FIRST.compare(Parsed.of(one), Parsed.of(other));
        return order == 0 ? one.compareTo(other) : order;
    }
}
