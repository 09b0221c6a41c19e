package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for PersistentVolumeClaims, based on upstream's registry/core/persistentvolumeclaim.
 */
public final class PersistentVolumeClaimStrategy extends StatusStrategy {

    @Override
    public void prepareForCreate(ObjectNode claim) {
        super.prepareForCreate(claim);
        Json.ensureObject(claim, "status").put("phase", "Pending");
        if (claim.get("spec") instanceof ObjectNode spec) {
            PvcDataSourceNormalizer.dropUnknown(spec);
            PvcDataSourceNormalizer.align(spec);
        }
    }

    @Override
    public void prepareForUpdate(ObjectNode claim, ObjectNode old) {
        super.prepareForUpdate(claim, old);
        if (claim.get("spec") instanceof ObjectNode spec) {
            JsonNode before = old.path("spec");
            if (!before.has("dataSource") && !before.has("dataSourceRef")) {
                // Drop an unsupported dataSource as create did, so that a client can resubmit its
                // original manifest.
                PvcDataSourceNormalizer.dropUnknown(spec);
            }
            PvcDataSourceNormalizer.align(spec);
        }
    }

    @Override
    public List<Cause> validateCreate(ObjectNode claim) {
        var errors = new FieldErrors();
        JsonNode spec = claim.path("spec");
        PersistentVolumeClaimValidation.validateSpec(spec, "spec", errors);
        PvcDataSourceNormalizer.validate(spec, errors);
        return errors.causes();
    }

    private static JsonNode requestedStorage(ObjectNode claim) {
        return Json.at(claim, "spec", "resources", "requests", "storage");
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode claim, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(claim));
        boolean bound = Json.text(old, "status", "phase").equals("Bound");
        if (!SemanticEquality.isEqual(
                immutableFields(claim, old, bound), immutableFields(old, old, bound))) {
            errors.forbidden(
                    "spec",
                    "spec is immutable after creation except resources.requests and"
                            + " volumeAttributesClassName for bound claims");
        } else if (bound
                && shrinks(
                        requestedStorage(claim), Json.at(old, "status", "capacity", "storage"))) {
            errors.forbidden(
                    "spec.resources.requests.storage",
                    "field can not be less than status.capacity");
        }
        return errors.causes();
    }

    /**
     * Returns the spec without the fields that this update may change. For example, an unset {@code
     * volumeName} or {@code storageClassName} may be set once (KEP-3333).
     */
    private static JsonNode immutableFields(ObjectNode claim, ObjectNode old, boolean bound) {
        ObjectNode spec = Json.object();
        if (claim.get("spec") instanceof ObjectNode all) {
            spec.setAll(all.deepCopy());
            PvcDataSourceNormalizer.align(spec);
        }
        if (Json.text(old, "spec", "volumeName").isEmpty()) {
            spec.remove("volumeName");
        }
        if (!old.path("spec").has("storageClassName") && !bound) {
            spec.remove("storageClassName");
        }
        if (bound) {
            spec.remove("volumeAttributesClassName");
            Json.ensureObject(spec, "resources").remove("requests");
        }
        return spec;
    }

    private static boolean shrinks(JsonNode desired, JsonNode capacity) {
        return !desired.isMissingNode()
                && !capacity.isMissingNode()
                && Quantity.parse(desired.asString()).compareTo(Quantity.parse(capacity.asString()))
                        < 0;
    }
}
