package dev.kaptan.cel.value;

import org.jspecify.annotations.Nullable;

/**
 * A CEL map. Keys are strings, numbers or bools; {@code 1}, {@code 1u} and {@code 1.0} are the same
 * key.
 */
public interface MapValue {

    /** Returns the value for a key, or null if it is absent. */
    @Nullable Object get(Object key);

    /** Returns whether the key exists, for the {@code in} operator. */
    default boolean contains(Object key) {
        return get(key) != null;
    }

    int size();

    /** Returns all keys in a stable order. */
    Iterable<Object> keys();
}
