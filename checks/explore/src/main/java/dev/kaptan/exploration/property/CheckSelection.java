package dev.kaptan.exploration.property;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * The checks that run.
 *
 * @param replay the ID of the only check or property, or null
 * @param budget the most checks of one property; more are sampled evenly
 * @param edits the most generated edits of the samples
 * @param time after which no check goes on; null for no limit
 */
public record CheckSelection(
        Set<Property> properties,
        @Nullable String replay,
        int budget,
        int edits,
        @Nullable Duration time) {

    public CheckSelection {
        properties =
                replay == null
                        ? Set.copyOf(properties)
                        : EnumSet.of(
                                Property.of(replay), Property.DETERMINISTIC, Property.PERMISSIONS);
        if (budget < 1 || edits < 0) {
            throw new UserException(
                    "the budget must be at least 1, and the number of edits at least 0");
        }
        if (time != null && !time.isPositive()) {
            throw new UserException("the time must be positive");
        }
    }

    /**
     * Returns the properties that the user has selected by their IDs.
     *
     * @param only empty for all
     * @throws UserException if an ID is unknown, or one of {@code only} cannot be checked
     */
    public static Set<Property> properties(
            List<String> only, List<String> skipped, boolean hasTest, boolean hasRoles) {
        var wanted = only.stream().map(Property::of).toList();
        for (var each : wanted) {
            if (each == Property.PERMISSIONS && !hasRoles) {
                throw new UserException("checking permissions needs the operator's roles (--rbac)");
            }
            if (hasTest && each.needsSamples()) {
                throw new UserException(
                        "checking %s needs the generated scenarios, which a test replaces"
                                .formatted(each.id()));
            }
        }
        var properties = EnumSet.allOf(Property.class);
        properties.removeIf(each ->
                !wanted.isEmpty() && each != Property.DETERMINISTIC && !wanted.contains(each));
        skipped.stream().map(Property::of).forEach(properties::remove);
        return properties;
    }

    /** Returns whether the ID of a selected check may start with a prefix. */
    boolean mayInclude(String prefix) {
        return !replaysOneCheck() || Objects.requireNonNull(replay).startsWith(prefix);
    }

    boolean replaysOneCheck() {
        return replay != null && replay.contains(":");
    }

    /**
     * Returns the checks of one property that run.
     *
     * @throws UserException if the check to replay is not among them
     */
    public List<Check> select(Property property, List<Check> all) {
        if (!property.hasOwnRuns() || !properties.contains(property)) {
            return all;
        }
        return replaysOneCheck() ? List.of(replayed(all, Check::id)) : EvenSample.of(all, budget);
    }

    /**
     * @throws UserException if none has the ID to replay
     */
    <T> T replayed(List<T> all, Function<T, String> id) {
        var ids = all.stream().map(id).toList();
        if (!ids.contains(replay)) {
            throw new UserException(
                    "there is no check %s; those of its property are:%n  %s"
                            .formatted(replay, String.join("\n  ", ids)));
        }
        return all.get(ids.indexOf(replay));
    }
}
