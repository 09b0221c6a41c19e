package dev.kaptan.cel.value;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An object that a CEL expression constructs, such as {@code Object.spec{replicas: 3}} or {@code
 * JSONPatch{op: 'remove', path: '/spec'}}.
 *
 * @param values the values by field name, in order
 */
public record ConstructedObject(String typeName, Map<String, Object> values)
        implements ObjectValue {

    public ConstructedObject {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    @Override
    public @Nullable Object field(String name) {
        return values.get(name);
    }

    @Override
    public Iterable<String> fields() {
        return values.keySet();
    }

    /**
     * Returns an error for each nested object with the wrong type name. For example, the field
     * {@code spec} of {@code Object} must be an {@code Object.spec}. As upstream, this is checked
     * at runtime.
     */
    public List<String> typeErrors() {
        var wrong = new ArrayList<String>();
        check(this, typeName, wrong);
        return wrong;
    }

    private static void check(Object value, String expected, List<String> wrong) {
        switch (value) {
            case ConstructedObject(String type, Map<String, Object> values) -> {
                if (!type.equals(expected)) {
                    wrong.add(
                            "unexpected type name \"%s\", expected \"%s\", which matches field name path from root Object type"
                                    .formatted(type, expected));
                }
                values.forEach((name, field) -> check(field, expected + "." + name, wrong));
            }
            case List<?> list -> list.forEach(each -> check(each, expected, wrong));
            case LiteralMap map -> map.values().forEach(each -> check(each, expected, wrong));
            default -> {
                // Other values have no type name to check.
            }
        }
    }
}
