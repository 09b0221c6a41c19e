package dev.kaptan.service.concurrent;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/**
 * A value that a thread sees while it makes a call, and no other thread: what {@code
 * java.lang.ScopedValue} is from Java 25 on. Calls may be nested; the innermost value counts.
 */
public final class ScopedThreadLocal<T> {
    @SuppressWarnings("ThreadLocalUsage") // users keep this object itself in a static field
    private final ThreadLocal<@Nullable T> current = new ThreadLocal<>();

    /** The value of the innermost call that this thread makes; null outside of all. */
    public @Nullable T get() {
        return current.get();
    }

    /** Makes a call that sees the value. */
    public <R extends @Nullable Object> R during(T value, Supplier<R> call) {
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
