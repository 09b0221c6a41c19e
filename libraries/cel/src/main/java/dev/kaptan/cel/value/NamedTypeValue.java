package dev.kaptan.cel.value;

/** A value of a library or schema type. Its {@code equals} implements CEL equality. */
public interface NamedTypeValue {

    /** Returns the CEL type name, such as {@code net.IP}. */
    String typeName();
}
