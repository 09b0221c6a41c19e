package dev.kaptan.api.engine.admission;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Tracks whether the mutating plugins must run a second time for one write attempt, because one of
 * them changed the object after others ran. Not thread-safe.
 */
public final class ChainReinvocationState {

    private final Map<Class<?>, Object> pluginStates = new HashMap<>();
    private boolean requested;
    private boolean reinvoking;

    /** Returns whether this is the second round. */
    public boolean isReinvocation() {
        return reinvoking;
    }

    /** Requests a second round. There is never a third. */
    public void request() {
        requested = true;
    }

    /** Starts the second round if one is due, and returns whether it did. */
    boolean begin() {
        reinvoking = requested && !reinvoking;
        return reinvoking;
    }

    /** Returns the state that a plugin keeps between the two rounds. */
    public <T> T pluginState(Class<T> type, Supplier<T> first) {
        return type.cast(pluginStates.computeIfAbsent(type, absent -> first.get()));
    }
}
