package dev.kaptan.api.model.custom.value;

/** A path that tells keys of maps from fields: {@code spec.labels[a].b}. */
record KeyedFieldPath(String text) {

    KeyedFieldPath field(String name) {
        return new KeyedFieldPath(text.isEmpty() ? name : text + "." + name);
    }

    KeyedFieldPath element(int index) {
        return new KeyedFieldPath(text + "[" + index + "]");
    }

    /** The path of a field, which is a key where the schema does not declare it. */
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
