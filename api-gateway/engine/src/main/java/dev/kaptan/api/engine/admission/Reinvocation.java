package dev.kaptan.api.engine.admission;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Lets all mutating plug-ins look at an object once more that one of them changed late; upstream's
 * {@code ReinvocationContext}. Belongs to one attempt to write. For one thread.
 */
public final class Reinvocation {

    private final Map<Class<?>, Object> memories = new HashMap<>();
    private boolean wanted;
    private boolean again;

    /** Whether this is the second look. */
    public boolean again() {
        return again;
    }

    /** Asks for a second look. There is never a third. */
    public void want() {
        wanted = true;
    }

    public boolean wanted() {
        return wanted;
    }

    /** Whether a second look is due; it begins with this call. */
    boolean begin() {
        again = wanted && !again;
        return again;
    }

    /** What a plug-in remembers from the first look to the second. */
    public <T> T memory(Class<T> type, Supplier<T> first) {
        return type.cast(memories.computeIfAbsent(type, absent -> first.get()));
    }
}
