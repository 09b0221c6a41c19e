package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.Nullable;

/**
 * The path of a value, rendered to a string only when an error is reported.
 *
 * @param step the segment with its leading separator: {@code .name}, {@code [key]}
 * @param index the list index, or -1 for fields
 */
record FieldPath(@Nullable FieldPath parent, String step, int index) {

    static final FieldPath ROOT = new FieldPath(null, "", -1);

    FieldPath field(String name) {
        return new FieldPath(this, name, -1);
    }

    FieldPath element(int at) {
        return new FieldPath(this, "", at);
    }

    /** Returns a path such as {@code spec.ports[0].name}, or an empty string for the root. */
    @Override
    public String toString() {
        var path = new StringBuilder();
        write(path);
        return path.toString();
    }

    private void write(StringBuilder path) {
        if (parent == null) {
            path.append(step);
            return;
        }
        parent.write(path);
        if (index >= 0) {
            path.append('[').append(index).append(']');
        } else {
            path.append(path.isEmpty() ? "" : ".").append(step);
        }
    }
}
