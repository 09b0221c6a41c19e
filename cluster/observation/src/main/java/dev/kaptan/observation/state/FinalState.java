package dev.kaptan.observation.state;

import java.util.List;
import java.util.function.Predicate;

/** The objects that a user and the operator wrote, without generated names, UIDs and timestamps. */
public record FinalState(List<ObjectState> objects) {

    public static final FinalState EMPTY = new FinalState(List.of());

    /** Returns the objects that match. */
    public FinalState filter(Predicate<ObjectState> kept) {
        return new FinalState(objects.stream().filter(kept).toList());
    }

    /** Returns whether an object has this {@link ObjectState#name}. */
    public boolean contains(String name) {
        return objects.stream().anyMatch(each -> each.name().equals(name));
    }
}
