package dev.kaptan.cel.value;

/** A value of a library or schema type. Its {@code equals} implements CEL equality. */
public interface NamedValue {

    /** Returns the CEL type name, such as {@code net.IP}. */
    String typeName();
}
