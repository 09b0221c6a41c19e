package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;

/**
 * Updates a manager's field set after a schema change, like upstream's {@code
 * ReconcileFieldSetWithSchema}. If a list or map becomes atomic, a manager that owned any element
 * owns all of it. A change from atomic to granular leaves the set unchanged.
 */
final class FieldSetSchemaReconciler {

    private FieldSetSchemaReconciler() {}

    /** Returns the updated field set, or the same instance if nothing changes. */
    static FieldSet reconcile(FieldSet owned, Schema schema) {
        FieldSet now = owned;
        for (PathElement element : owned.parents()) {
            Schema part = OwnershipGranularity.childSchema(schema, element);
            if (part != null && OwnershipGranularity.isComposite(part)) {
                FieldSet before = owned.below(element);
                boolean atomic =
                        OwnershipGranularity.of(part, null, null) == OwnershipGranularity.LEAF;
                FieldSet below = atomic ? FieldSet.EMPTY : reconcile(before, part);
                if (below != before) {
                    now = now.with(element, atomic || owned.has(element), below);
                }
            }
        }
        return now;
    }
}
