package dev.kaptan.exploration.property;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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
        if (replay == null || !replay.contains(":")) {
            int count = Math.min(all.size(), budget);
            return IntStream.range(0, count)
                    .mapToObj(i -> all.get((int) ((long) i * all.size() / count)))
                    .toList();
        }
        return List.of(
                all.stream()
                        .filter(each -> each.id().equals(replay))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "there is no check %s; those of its property are:%n  %s"
                                                .formatted(
                                                        replay,
                                                        all.stream()
                                                                .map(Check::id)
                                                                .collect(
                                                                        Collectors.joining(
                                                                                "\n  "))))));
    }
}
