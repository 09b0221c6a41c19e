package dev.kaptan.cel.value;

import org.jspecify.annotations.Nullable;

/** A value that may be missing. */
public record OptionalValue(@Nullable Object content) implements NamedValue {

    public static final OptionalValue NONE = new OptionalValue(null);

    public static OptionalValue of(Object content) {
        return new OptionalValue(content);
    }

    /** The content; an error where there is none. */
    public Object get() {
        if (content == null) {
            throw new CelException("optional.none() dereference");
        }
        return content;
    }

    @Override
    public String typeName() {
        return "optional_type";
    }
}
