package dev.kaptan.cel.type;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/**
 * A CEL type with the size bounds used for cost estimation (upstream's {@code DeclType}).
 *
 * @param name the type name, such as {@code int}; object and library types have unique names
 * @param element the element type of a list, map or optional
 * @param fields an object's fields by escaped name
 * @param maxSize the maximum number of elements, characters or bytes, or 0 if the type has no size
 * @param minSerializedSize the minimum size of a value in JSON, in bytes
 */
public record DeclaredType(
        Kind kind,
        String name,
        @Nullable DeclaredType element,
        Map<String, DeclaredType> fields,
        long maxSize,
        long minSerializedSize) {

    /** The kinds of CEL types. */
    public enum Kind {
        /** A type that is known only at runtime ({@code dyn}). */
        DYNAMIC,
        SCALAR,
        LIST,
        /** A map from strings to values of one type. */
        MAP,
        OBJECT,
        OPTIONAL,
        /** A library type, such as {@code kubernetes.Quantity}. */
        NAMED
    }

    public static final DeclaredType DYN = simple(Kind.DYNAMIC, "dyn", 0, 1);
    public static final DeclaredType BOOL = scalar("bool", 0, 4);
    public static final DeclaredType INT = scalar("int", 0, 1);
    public static final DeclaredType DOUBLE = scalar("double", 0, 1);

    /** The type of map keys. Its maximum size is 0, so key length adds no estimated cost. */
    public static final DeclaredType KEY = scalar("string", 0, 2);

    public DeclaredType {
        fields = Map.copyOf(fields);
    }

    private static DeclaredType simple(
            Kind kind, String name, long maxSize, long minSerializedSize) {
        return new DeclaredType(kind, name, null, Map.of(), maxSize, minSerializedSize);
    }

    /** Creates a scalar type, such as {@code string} or {@code google.protobuf.Duration}. */
    public static DeclaredType scalar(String name, long maxSize, long minSerializedSize) {
        return simple(Kind.SCALAR, name, maxSize, minSerializedSize);
    }

    /** Creates a {@code dyn} type whose values have at most {@code maxSize} characters. */
    public static DeclaredType dynamic(long maxSize) {
        return simple(Kind.DYNAMIC, "dyn", maxSize, 1);
    }

    /** Creates a type that a function library defines, such as {@code kubernetes.Quantity}. */
    public static DeclaredType named(String name) {
        return simple(Kind.NAMED, name, 0, 2);
    }

    public static DeclaredType list(DeclaredType element, long maxSize) {
        return new DeclaredType(Kind.LIST, "list", element, Map.of(), maxSize, 2);
    }

    public static DeclaredType map(DeclaredType value, long maxSize) {
        return new DeclaredType(Kind.MAP, "map", value, Map.of(), maxSize, 2);
    }

    /**
     * Creates an object type.
     *
     * @param name must be unique among the types that an expression uses
     */
    public static DeclaredType object(
            String name, Map<String, DeclaredType> fields, long minSerializedSize) {
        return new DeclaredType(Kind.OBJECT, name, null, fields, 0, minSerializedSize);
    }

    public static DeclaredType optional(DeclaredType content) {
        return new DeclaredType(
                Kind.OPTIONAL, "optional_type", content, Map.of(), content.maxSize(), 0);
    }
}
