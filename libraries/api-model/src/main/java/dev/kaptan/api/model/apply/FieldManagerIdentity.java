package dev.kaptan.api.model.apply;

import java.util.Comparator;

/**
 * Identifies a field manager in {@code managedFields}.
 *
 * @param apiVersion empty for appliers, whose identity does not depend on the version
 * @param subresource empty for the main resource
 */
record FieldManagerIdentity(
        String name, Operation operation, String apiVersion, String subresource) {

    /** Upstream sorts by the JSON form, in which a subresource precedes the main resource. */
    static final Comparator<FieldManagerIdentity> MESSAGE_ORDER =
            Comparator.comparing(FieldManagerIdentity::name)
                    .thenComparing(FieldManagerIdentity::operation)
                    .thenComparing(FieldManagerIdentity::apiVersion)
                    .thenComparing(identity -> identity.subresource().isEmpty())
                    .thenComparing(FieldManagerIdentity::subresource);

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

    static FieldManagerIdentity applier(String name, String subresource) {
        return new FieldManagerIdentity(name, Operation.APPLY, "", subresource);
    }

    static FieldManagerIdentity updater(String name, String apiVersion, String subresource) {
        return new FieldManagerIdentity(name, Operation.UPDATE, apiVersion, subresource);
    }

    boolean isApplier() {
        return operation == Operation.APPLY;
    }

    /** Returns the name used in conflict messages. */
    String displayName() {
        var text = new StringBuilder("\"" + name + "\"");
        if (!subresource.isEmpty()) {
            text.append(" with subresource \"").append(subresource).append('"');
        }
        if (!isApplier()) {
            text.append(" using ").append(apiVersion);
        }
        return text.toString();
    }
}
