package dev.kaptan.api.engine.extension.crd;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Orders API versions by upstream's priority: stable, then beta, then alpha, each with the highest
 * number first. Other names come last, in alphabetical order.
 */
final class KubeVersionComparator implements Comparator<String> {

    private static final Pattern VERSION =
            Pattern.compile("v([1-9][0-9]{0,17})(?:(alpha|beta)([1-9][0-9]{0,17}))?");

    private record ParsedVersion(int stability, long major, long minor) {
        static ParsedVersion of(String version) {
            Matcher parts = VERSION.matcher(version);
            if (!parts.matches()) {
                return new ParsedVersion(0, 0, 0);
            }
            long major = Long.parseLong(parts.group(1));
            String phase = parts.group(2);
            return phase == null
                    ? new ParsedVersion(3, major, 0)
                    : new ParsedVersion(
                            phase.equals("beta") ? 2 : 1, major, Long.parseLong(parts.group(3)));
        }
    }

    private static final Comparator<ParsedVersion> HIGHEST_FIRST =
            Comparator.comparingInt(ParsedVersion::stability)
                    .thenComparingLong(ParsedVersion::major)
                    .thenComparingLong(ParsedVersion::minor)
                    .reversed();

    @Override
    public int compare(String one, String other) {
        if (one.equals(other)) {
            return 0;
        }
        int order = HIGHEST_FIRST.compare(ParsedVersion.of(one), ParsedVersion.of(other));
        return order == 0 ? one.compareTo(other) : order;
    }
}
