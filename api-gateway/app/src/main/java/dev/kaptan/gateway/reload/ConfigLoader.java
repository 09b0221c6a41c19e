package dev.kaptan.gateway.reload;

import org.jspecify.annotations.Nullable;

/** Makes a value of some files. */
@FunctionalInterface
public interface ConfigLoader<T> {

    /**
     * @param before what was made last; null at the start
     * @throws RuntimeException saying why the files cannot be used
     */
    T read(@Nullable T before);
}
