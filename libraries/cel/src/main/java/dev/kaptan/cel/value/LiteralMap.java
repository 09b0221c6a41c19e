package dev.kaptan.cel.value;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A map that a CEL expression constructs. */
public final class LiteralMap implements MapValue {

    private final Map<Object, Object> values = new HashMap<>();
    private final List<Object> keys = new ArrayList<>();

    /** Adds an entry while the map is being built. An existing key keeps its position. */
    public LiteralMap put(Object key, Object value) {
        if (values.put(canonical(key), value) == null) {
            keys.add(key);
        }
        return this;
    }

    @Override
    public @Nullable Object get(Object key) {
        return values.get(canonical(key));
    }

    Collection<Object> values() {
        return values.values();
    }

    @Override
    public int size() {
        return values.size();
    }

    @Override
    public Iterable<Object> keys() {
        return keys;
    }

    /** Normalizes a key, so that equal numbers of different types are the same key. */
    private static Object canonical(Object key) {
        return switch (key) {
            case UInt number when number.bits() >= 0 -> number.bits();
            case Double number when number == Math.rint(number) && Math.abs(number) < 0x1p63 ->
                    number.longValue();
            default -> key;
        };
    }
}
