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

    /** Returns whether the mutating plugins are running for the second time. */
    public boolean isReinvocation() {
        return reinvoking;
    }

    /** Requests that the mutating plugins run a second time. They never run a third time. */
    public void request() {
        requested = true;
    }

    /** Starts the reinvocation if it was requested and has not run; returns whether it did. */
    boolean begin() {
        reinvoking = requested && !reinvoking;
        return reinvoking;
    }

    /** Returns the state that a plugin keeps between its first invocation and reinvocation. */
    public <T> T pluginState(Class<T> type, Supplier<T> first) {
        return type.cast(pluginStates.computeIfAbsent(type, absent -> first.get()));
    }
}
