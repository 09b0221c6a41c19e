package dev.kaptan.cel.value;

import org.jspecify.annotations.Nullable;

/** A CEL optional value. */
public record OptionalValue(@Nullable Object content) implements NamedTypeValue {

    public static final OptionalValue NONE = new OptionalValue(null);

    public static OptionalValue of(Object content) {
        return new OptionalValue(content);
    }

    /**
     * Returns the content.
     *
     * @throws CelException if the optional is empty
     */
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
