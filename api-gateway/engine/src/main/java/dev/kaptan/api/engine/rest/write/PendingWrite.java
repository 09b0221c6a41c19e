package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * An object passing through the write pipeline.
 *
 * @param object the new state, which the pipeline steps modify
 * @param old the stored object; null for a create
 * @param recorded whether {@code managedFields} are already up to date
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

    /** Returns the same write in another API version, with copies of the objects. */
    PendingWrite in(ServedResource version) {
        return new PendingWrite(
                target.in(version),
                writeScope,
                view,
                version.convert(object),
                old == null
                        ? null
                        : new StoredObject(version.convert(old.object()), old.revision()),
                recorded,
                effects);
    }

    AdmissionAttributes admission() {
        var operation = old == null ? Operation.CREATE : Operation.UPDATE;
        return target.admission(operation, object, oldObject(), effects);
    }

    /**
     * Returns whether this write completes a pending deletion, for example by removing the last
     * finalizer.
     */
    boolean finishesDeletion() {
        return old != null && !target.dryRun() && FinalizationChecks.isComplete(kind(), object);
    }
}
