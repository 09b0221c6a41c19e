package dev.kaptan.cel.value;

import org.jspecify.annotations.Nullable;

/** A map. Keys are strings, numbers or bools; {@code 1}, {@code 1u} and {@code 1.0} are one key. */
public interface MapValue {

    /** The value of a key; null where there is none. */
    @Nullable Object get(Object key);

    /** Whether there is such a key, which {@code in} asks. */
    default boolean contains(Object key) {
        return get(key) != null;
    }

    int size();

    /** All keys, in a stable order. */
    Iterable<Object> keys();
}
