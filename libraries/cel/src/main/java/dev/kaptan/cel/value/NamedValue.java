package dev.kaptan.cel.value;

/** A value of a type that a library or a schema adds. Its {@code equals} is the language's. */
public interface NamedValue {

    /** The name that the type has in expressions, such as {@code net.IP}. */
    String typeName();
}
