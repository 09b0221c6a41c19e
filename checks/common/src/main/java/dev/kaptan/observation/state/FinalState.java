package dev.kaptan.observation.state;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects that were written in a run, without generated names, UIDs and timestamps.
 *
 * @param objects those that a client wrote, and all PersistentVolumeClaims
 * @param background those that only the cluster's components wrote. One is compared only with an
 *     object of the same name that a client wrote in another run.
 * @param initial the objects that a client changed or deleted, as they were before the run
 */
public record FinalState(
        List<ObjectState> objects, List<ObjectState> background, List<ObjectState> initial) {
    public static final FinalState EMPTY = new FinalState(List.of(), List.of(), List.of());

    /** Returns the objects that match. */
    public FinalState filter(Predicate<ObjectState> kept) {
        return new FinalState(
                objects.stream().filter(kept).toList(),
                background.stream().filter(kept).toList(),
                initial.stream().filter(kept).toList());
    }

    /** Returns whether one of the {@link #objects} has this {@link ObjectState#name}. */
    public boolean contains(String name) {
        return objects.stream().anyMatch(each -> each.name().equals(name));
    }

    /** Returns the objects and the background. */
    public Stream<ObjectState> all() {
        return Stream.concat(objects.stream(), background.stream());
    }

    /** Returns the names that this state has an opinion on. */
    Stream<String> names() {
        return Stream.concat(objects.stream(), initial.stream()).map(ObjectState::name);
    }

    /** Returns the objects by name, with those of the setup that only the other run has written. */
    Map<String, List<ObjectState>> byName(FinalState other) {
        var known =
                Stream.concat(all(), initial.stream())
                        .map(ObjectState::name)
                        .collect(Collectors.toSet());
        return Stream.concat(
                        all(), other.initial.stream().filter(each -> !known.contains(each.name())))
                .collect(Collectors.groupingBy(ObjectState::name));
    }
}
