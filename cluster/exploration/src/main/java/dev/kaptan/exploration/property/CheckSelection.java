package dev.kaptan.exploration.property;

import dev.kaptan.exploration.run.EvenSample;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The checks that run.
 *
 * @param replay the ID of the only check or property, or null
 * @param budget the most checks of one property; more are sampled evenly
 * @param edits the most edits of the samples
 */
public record CheckSelection(
        Set<Property> properties, @Nullable String replay, int budget, int edits) {

    public CheckSelection {
        properties =
                replay == null
                        ? Set.copyOf(properties)
                        : EnumSet.of(
                                Property.of(replay), Property.DETERMINISTIC, Property.PERMISSIONS);
        if (budget < 1 || edits < 0) {
            throw new IllegalArgumentException(
                    "the budget must be at least 1, and the number of edits at least 0");
        }
    }

    /**
     * @throws IllegalArgumentException if the check to replay is not among them
     */
    List<Check> select(List<Check> all) {
        return replay == null || !replay.contains(":")
                ? EvenSample.of(all, budget)
                : List.of(replayed(all, Check::id));
    }

    /**
     * @throws IllegalArgumentException if none has the ID to replay
     */
    <T> T replayed(List<T> all, Function<T, String> id) {
        var ids = all.stream().map(id).toList();
        if (!ids.contains(replay)) {
            throw new IllegalArgumentException(
                    "there is no check %s; those of its property are:%n  %s"
                            .formatted(replay, String.join("\n  ", ids)));
        }
        return all.get(ids.indexOf(replay));
    }
}
