package dev.kaptan.gateway.reload;

import org.jspecify.annotations.Nullable;

/** Loads a value from one or more files. */
@FunctionalInterface
public interface ConfigLoader<T> {

    /**
     * Loads the value.
     *
     * @param before the previously loaded value, or null at startup
     * @throws RuntimeException explaining why the files are invalid
     */
    T read(@Nullable T before);
}
