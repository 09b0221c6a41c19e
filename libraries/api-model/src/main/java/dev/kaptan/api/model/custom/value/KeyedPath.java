package dev.kaptan.api.model.custom.value;

/** A path that tells keys of maps from fields: {@code spec.labels[a].b}. */
record KeyedPath(String text) {

    KeyedPath field(String name) {
        return new KeyedPath(text.isEmpty() ? name : text + "." + name);
    }

    KeyedPath element(int index) {
        return new KeyedPath(text + "[" + index + "]");
    }

    /** The path of a field, which is a key where the schema does not declare it. */
    KeyedPath of(SchemaNode schema, String name) {
        return schema.properties().containsKey(name)
                ? field(name)
                : new KeyedPath(text + "[" + name + "]");
    }

    @Override
    public String toString() {
        return text;
    }
}
