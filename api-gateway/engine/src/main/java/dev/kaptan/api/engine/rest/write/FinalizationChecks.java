package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;

import tools.jackson.databind.node.ObjectNode;

/** Decides when a terminating object may be removed from the store. */
final class FinalizationChecks {

    private FinalizationChecks() {}

    /** Returns whether a terminating object has no finalizers and no grace period left. */
    static boolean isComplete(Kind kind, ObjectNode object) {
        return MetadataFields.isDeleting(object)
                && Json.at(object, "metadata", "deletionGracePeriodSeconds").asLong(0) == 0
                && !hasFinalizers(kind, object);
    }

    /** Returns whether an object has metadata finalizers or, for a Namespace, spec finalizers. */
    static boolean hasFinalizers(Kind kind, ObjectNode object) {
        return !MetadataFields.finalizers(object).isEmpty() || hasSpecFinalizers(kind, object);
    }

    static boolean hasSpecFinalizers(Kind kind, ObjectNode object) {
        return kind.group().isEmpty()
                && kind.plural().equals("namespaces")
                && !Json.at(object, "spec", "finalizers").isEmpty();
    }
}
