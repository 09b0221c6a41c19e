package dev.kaptan.service.concurrent;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/**
 * A thread-local value that is bound for the duration of a call, like {@code java.lang.ScopedValue}
 * in Java 25. In nested calls, the innermost value wins.
 */
public final class ScopedThreadLocal<T> {
    @SuppressWarnings("ThreadLocalUsage") // callers keep this object in a static field
    private final ThreadLocal<@Nullable T> current = new ThreadLocal<>();

    /** Returns the value bound by this thread's innermost call, or null if none is bound. */
    public @Nullable T get() {
        return current.get();
    }

    /** Runs the call with the value bound. */
    public <R extends @Nullable Object> R callWith(T value, Supplier<R> call) {
        var outer = current.get();
        current.set(value);
        try {
            return call.get();
        } finally {
            if (outer == null) {
                current.remove();
            } else {
                current.set(outer);
            }
        }
    }
}
