package dev.kaptan.cel.value;

import org.jspecify.annotations.Nullable;

/** A CEL value with named fields, such as an object with declared properties. */
public interface ObjectValue extends NamedTypeValue {

    /** Returns a field by its escaped name, or null if it is unset. */
    @Nullable Object field(String name);

    /** Returns the names of the fields that are set. */
    Iterable<String> fields();
}
