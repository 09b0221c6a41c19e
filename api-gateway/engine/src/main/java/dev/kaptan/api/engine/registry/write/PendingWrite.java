package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.kind.Kind;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * An object passing through the write pipeline.
 *
 * @param object the new state, which the steps modify
 * @param old null for creations
 * @param recorded whether {@code managedFields} are up to date
 */
record PendingWrite(
        WriteTarget target,
        WriteScope writeScope,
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
        return new PendingWrite(
                target.named(name), writeScope, view, object, old, recorded, effects);
    }

    AdmissionRequest admission() {
        var operation = old == null ? Operation.CREATE : Operation.UPDATE;
        return target.admission(operation, object, oldObject(), effects);
    }

    /** Returns whether this write removes the last thing that blocks a pending deletion. */
    boolean finishesDeletion() {
        return old != null && !target.dryRun() && FinalizationChecks.isComplete(kind(), object);
    }
}
