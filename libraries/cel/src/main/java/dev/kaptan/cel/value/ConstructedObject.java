package dev.kaptan.cel.value;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An object that an expression made: {@code Object.spec{replicas: 3}} or {@code JSONPatch{op:
 * 'remove', path: '/spec'}}.
 *
 * @param values by the names of fields, in their order
 */
public record ConstructedObject(String typeName, Map<String, Object> values) implements ObjectValue {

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
     * What is wrong with the types of the objects within: that of the field {@code spec} of {@code
     * Object} is {@code Object.spec}. The checker lets others pass, as upstream's does.
     */
    public List<String> misplacedTypes() {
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
                // Only objects that expressions make have such types.
            }
        }
    }
}
