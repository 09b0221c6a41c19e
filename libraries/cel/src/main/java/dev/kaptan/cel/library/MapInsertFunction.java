package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.LiteralMap;
import dev.kaptan.cel.value.MapValue;
import dev.kaptan.cel.value.ValueFormatter;

import java.util.Objects;

/**
 * The internal CEL function that macros such as {@code transformMap} use to build maps. Expressions
 * cannot call it directly.
 */
final class MapInsertFunction {

    private MapInsertFunction() {}

    static void addTo(FunctionLibrary library) {
        library.add(
                "@insert",
                (in, budget) -> insert(in),
                "(map(K, V), K, V) map(K, V)",
                "(map(K, V), map(K, V)) map(K, V)");
    }

    /**
     * Inserts an entry, or all entries of another map. Modifying the map in place is safe, because
     * only the enclosing comprehension can see it.
     */
    private static LiteralMap insert(Object[] in) {
        var map = (LiteralMap) in[0];
        if (in.length == 3) {
            return put(map, in[1], in[2]);
        }
        var entries = (MapValue) in[1];
        for (Object key : entries.keys()) {
            put(map, key, Objects.requireNonNull(entries.get(key)));
        }
        return map;
    }

    private static LiteralMap put(LiteralMap map, Object key, Object value) {
        if (map.get(key) != null) {
            throw new CelException(
                    "insert failed: key " + ValueFormatter.of(key) + " already exists");
        }
        return map.put(key, value);
    }
}
