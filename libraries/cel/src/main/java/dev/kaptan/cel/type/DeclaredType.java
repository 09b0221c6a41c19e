package dev.kaptan.cel.type;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/**
 * The type of a value in expressions, with bounds of its size, by which costs are estimated.
 *
 * @param name the type's name such as {@code int}; for objects and libraries' types one of their
 *     own
 * @param element what a list, a map or an optional value holds
 * @param fields the fields of an object by their names in expressions
 * @param most the most elements, characters or bytes that a value may have; 0 for what has no size
 * @param smallest the fewest bytes that a value takes in JSON
 */
public record DeclaredType(
        Kind kind,
        String name,
        @Nullable DeclaredType element,
        Map<String, DeclaredType> fields,
        long most,
        long smallest) {

    /** How values of a type are made up. */
    public enum Kind {
        /** Known when an expression runs, not before. */
        DYNAMIC,
        SCALAR,
        LIST,
        /** From strings to values of one type. */
        MAP,
        OBJECT,
        OPTIONAL,
        /** Of a library, such as {@code kubernetes.Quantity}. */
        NAMED
    }

    public static final DeclaredType DYN = simple(Kind.DYNAMIC, "dyn", 0, 1);
    public static final DeclaredType BOOL = scalar("bool", 0, 4);
    public static final DeclaredType INT = scalar("int", 0, 1);
    public static final DeclaredType DOUBLE = scalar("double", 0, 1);

    /** A key of a map: its length counts for nothing. */
    public static final DeclaredType KEY = scalar("string", 0, 2);

    public DeclaredType {
        fields = Map.copyOf(fields);
    }

    private static DeclaredType simple(Kind kind, String name, long most, long smallest) {
        return new DeclaredType(kind, name, null, Map.of(), most, smallest);
    }

    /** A type of the language without parts: {@code string}, {@code google.protobuf.Duration}. */
    public static DeclaredType scalar(String name, long most, long smallest) {
        return simple(Kind.SCALAR, name, most, smallest);
    }

    /** A dynamic value of at most so many characters. */
    public static DeclaredType dynamic(long most) {
        return simple(Kind.DYNAMIC, "dyn", most, 1);
    }

    /** A type that a library brings. */
    public static DeclaredType named(String name) {
        return simple(Kind.NAMED, name, 0, 2);
    }

    public static DeclaredType list(DeclaredType element, long most) {
        return new DeclaredType(Kind.LIST, "list", element, Map.of(), most, 2);
    }

    public static DeclaredType map(DeclaredType value, long most) {
        return new DeclaredType(Kind.MAP, "map", value, Map.of(), most, 2);
    }

    /**
     * @param name unlike that of every other type that one expression sees
     */
    public static DeclaredType object(
            String name, Map<String, DeclaredType> fields, long smallest) {
        return new DeclaredType(Kind.OBJECT, name, null, fields, 0, smallest);
    }

    public static DeclaredType optional(DeclaredType content) {
        return new DeclaredType(
                Kind.OPTIONAL, "optional_type", content, Map.of(), content.most(), 0);
    }
}
