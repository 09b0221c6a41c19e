package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.Nullable;

/**
 * Where a value is, written only when something is wrong with it.
 *
 * @param step with the separator that stands before it: {@code .name}, {@code [key]}
 * @param index the place in a list, -1 for fields
 */
record FieldPath(@Nullable FieldPath parent, String step, int index) {

    static final FieldPath ROOT = new FieldPath(null, "", -1);

    FieldPath field(String name) {
        return new FieldPath(this, name, -1);
    }

    FieldPath element(int at) {
        return new FieldPath(this, "", at);
    }

    /** {@code spec.ports[0].name}; empty at the root. */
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
