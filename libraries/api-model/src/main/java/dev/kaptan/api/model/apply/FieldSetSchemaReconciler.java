package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;

/**
 * Brings what a manager owns in line with a schema that has changed since it was recorded, as
 * upstream's {@code ReconcileFieldSetWithSchema} does. Who owned a part of a list or map that has
 * become atomic owns the whole. Who owned the whole of one that was atomic gets none of its parts:
 * the owner of an empty one that never was atomic looks the same.
 */
final class FieldSetSchemaReconciler {

    private FieldSetSchemaReconciler() {}

    /** The same instance where nothing changes. */
    static FieldSet follow(FieldSet owned, Schema schema) {
        FieldSet now = owned;
        for (PathElement element : owned.parents()) {
            Schema part = OwnershipGranularity.part(schema, element);
            if (part != null && OwnershipGranularity.isComposite(part)) {
                FieldSet before = owned.below(element);
                boolean atomic = OwnershipGranularity.of(part, null, null) == OwnershipGranularity.LEAF;
                FieldSet below = atomic ? FieldSet.EMPTY : follow(before, part);
                if (below != before) {
                    now = now.with(element, atomic || owned.has(element), below);
                }
            }
        }
        return now;
    }
}
