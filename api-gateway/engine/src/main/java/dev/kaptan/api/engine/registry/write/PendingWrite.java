package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.kind.Kind;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * An object on its way through the pipeline.
 *
 * @param object as it shall become; the steps change it
 * @param old null for creations
 * @param recorded whether {@code managedFields} are up to date
 */
record PendingWrite(
        WriteTarget target,
        WriteScope part,
        AdmissionView view,
        ObjectNode object,
        @Nullable StoredObject old,
        boolean recorded,
        WriteSideEffects effects) {

    Kind kind() {
        return target.resource().kind();
    }

    @Nullable ObjectNode oldObject() {
        return old == null ? null : old.object();
    }

    PendingWrite named(String name) {
        return new PendingWrite(target.named(name), part, view, object, old, recorded, effects);
    }

    AdmissionRequest admission() {
        var operation = old == null ? Operation.CREATE : Operation.UPDATE;
        return target.admission(operation, object, oldObject(), effects);
    }

    /** Whether it was all that a deleted object still waited for. */
    boolean finishesDeletion() {
        return old != null && !target.dryRun() && Finalization.isOver(kind(), object);
    }
}
