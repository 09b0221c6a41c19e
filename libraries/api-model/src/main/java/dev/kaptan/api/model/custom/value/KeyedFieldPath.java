package dev.kaptan.api.model.custom.value;

/** A field path that writes map keys in brackets, as in {@code spec.labels[a].b}. */
record KeyedFieldPath(String text) {

    KeyedFieldPath field(String name) {
        return new KeyedFieldPath(text.isEmpty() ? name : text + "." + name);
    }

    KeyedFieldPath element(int index) {
        return new KeyedFieldPath(text + "[" + index + "]");
    }

    /** Returns the path of a child, written as a map key if the schema does not declare it. */
    KeyedFieldPath of(StructuralSchema schema, String name) {
        return schema.properties().containsKey(name)
                ? field(name)
                : new KeyedFieldPath(text + "[" + name + "]");
    }

    @Override
    public String toString() {
        return text;
    }
}
