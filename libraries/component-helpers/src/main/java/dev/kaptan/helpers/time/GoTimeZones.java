package dev.kaptan.helpers.time;

import dev.kaptan.helpers.UserException;

import java.time.ZoneId;
import java.util.Map;
import java.util.Set;

/**
 * The time zones of the IANA database, which Go's <a
 * href="https://pkg.go.dev/time#LoadLocation">time.LoadLocation</a> knows. {@link ZoneId#of} lacks
 * some of them, and adds offsets such as {@code UTC+1} and zones that IANA has withdrawn.
 */
public final class GoTimeZones {
    /** The names that the JDK leaves out, for {@link ZoneId#of(String, Map)}. */
    public static final Map<String, String> ALIASES =
            Map.of(
                    "EST", "America/Panama",
                    "HST", "Pacific/Honolulu",
                    "MST", "America/Phoenix",
                    "ROC", "Asia/Taipei",
                    "GMT+0", "GMT",
                    "GMT-0", "GMT",
                    "Factory", "UTC");

    private static final Set<String> OF_JDK = ZoneId.getAvailableZoneIds();

    private GoTimeZones() {}

    public static boolean isKnown(String name) {
        return ALIASES.containsKey(name) || OF_JDK.contains(name) && !name.startsWith("SystemV/");
    }

    /**
     * Returns a zone. As in Go, an empty name is UTC, and {@code Local} the host's zone.
     *
     * @throws UserException with Go's message if there is no such zone
     */
    public static ZoneId load(String name) {
        if (isKnown(name)) {
            return ZoneId.of(name, ALIASES);
        }
        return switch (name) {
            case "" -> ZoneId.of("UTC");
            case "Local" -> ZoneId.systemDefault();
            default -> throw new UserException("unknown time zone " + name);
        };
    }
}
