package dev.kaptan.cel.value;

import org.jspecify.annotations.Nullable;

/** A value with fields that are known by their names, as an object with declared properties. */
public interface ObjectValue extends NamedValue {

    /** The value of a field by its name in expressions; null where it is not set. */
    @Nullable Object field(String name);

    /** The names of the fields that are set. */
    Iterable<String> fields();
}
