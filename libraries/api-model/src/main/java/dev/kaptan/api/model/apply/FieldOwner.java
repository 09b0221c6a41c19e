package dev.kaptan.api.model.apply;

/**
 * Identifies a writer in {@code managedFields}.
 *
 * @param apiVersion empty for appliers, which are the same in every version
 * @param subresource empty for the object itself
 */
record FieldOwner(String name, Operation operation, String apiVersion, String subresource) {

    enum Operation {
        APPLY("Apply"),
        UPDATE("Update");

        private final String text;

        Operation(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    static FieldOwner applier(String name, String subresource) {
        return new FieldOwner(name, Operation.APPLY, "", subresource);
    }

    static FieldOwner updater(String name, String apiVersion, String subresource) {
        return new FieldOwner(name, Operation.UPDATE, apiVersion, subresource);
    }

    boolean applies() {
        return operation == Operation.APPLY;
    }

    /** As conflicts name it. */
    String shown() {
        var text = new StringBuilder("\"" + name + "\"");
        if (!subresource.isEmpty()) {
            text.append(" with subresource \"").append(subresource).append('"');
        }
        if (!applies()) {
            text.append(" using ").append(apiVersion);
        }
        return text.toString();
    }
}
