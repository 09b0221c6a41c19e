package dev.kaptan.exploration.property;

import dev.kaptan.helpers.UserException;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What every correct operator does, in the order in which it is checked. */
public enum Property {
    IDLE("Idle when done"),
    CLEANS_UP("Cleans up"),
    LEVEL_TRIGGERED("Level-triggered"),
    USES_FIELDS("Uses its fields"),
    HEALS("Heals"),
    RECOVERS("Recovers"),
    SEES_EVERY_EDIT("Sees every edit"),
    SURVIVES_FAULTS("Survives faults"),
    /** Judged by the runs of the other properties. */
    DETERMINISTIC("Ends the same without a fault"),
    /** Judged by the runs of the other properties. */
    PERMISSIONS("Has its permissions");

    private final String title;

    Property(String title) {
        this.title = title;
    }

    /** Returns whether a test of the user is not enough to check it. */
    public boolean needsSamples() {
        return hasOwnRuns() && this != IDLE && this != SURVIVES_FAULTS;
    }

    /** Returns false if it is judged by the runs of the others, and so after them. */
    public boolean hasOwnRuns() {
        return this != DETERMINISTIC && this != PERMISSIONS;
    }

    /**
     * Returns whether its checks expect work that an operator may put off until its samples are
     * ready.
     */
    boolean presumesReadiness() {
        return this == IDLE
                || this == LEVEL_TRIGGERED
                || this == USES_FIELDS
                || this == HEALS
                || this == RECOVERS
                || this == SEES_EVERY_EDIT;
    }

    public String title() {
        return title;
    }

    /** Returns the name in options and in the IDs of checks, such as {@code cleans-up}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Returns the property that an ID starts with.
     *
     * @throws UserException if there is none
     */
    public static Property of(String id) {
        return Stream.of(values())
                .filter(each -> (id + ":").startsWith(each.id() + ":"))
                .findFirst()
                .orElseThrow(() ->
                        new UserException(
                                "'%s' names no property; they are %s"
                                        .formatted(
                                                id,
                                                Stream.of(values())
                                                        .map(Property::id)
                                                        .collect(Collectors.joining(", ")))));
    }
}
