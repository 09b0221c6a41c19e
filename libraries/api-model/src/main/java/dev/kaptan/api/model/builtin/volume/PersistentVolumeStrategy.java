package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.builtin.pod.NodeSelectorValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for PersistentVolumes, based on upstream's registry/core/persistentvolume. */
public final class PersistentVolumeStrategy extends StatusStrategy {

    /** The spec fields that are not volume sources. */
    private static final List<String> COMMON_FIELDS =
            List.of(
                    "accessModes",
                    "capacity",
                    "claimRef",
                    "mountOptions",
                    "nodeAffinity",
                    "persistentVolumeReclaimPolicy",
                    "storageClassName",
                    "volumeAttributesClassName",
                    "volumeMode");

    @Override
    public void prepareForCreate(ObjectNode volume) {
        super.prepareForCreate(volume);
        Json.ensureObject(volume, "status").put("phase", "Pending");
    }

    @Override
    public List<Cause> validateCreate(ObjectNode volume) {
        var errors = new FieldErrors();
        JsonNode spec = volume.path("spec");
        PersistentVolumeClaimValidation.validateAccessModes(
                spec.path("accessModes"), "spec.accessModes", errors);
        validateCapacity(spec.path("capacity"), errors);
        int sources = source(spec).size();
        if (sources == 0) {
            errors.required("spec", "must specify a volume type");
        } else if (sources > 1) {
            errors.forbidden("spec", "may not specify more than 1 volume type");
        }
        validateNodeAffinity(spec, errors);
        validateAttributesClass(spec, errors);
        if (Json.text(spec, "hostPath", "path").equals("/")
                && Json.text(spec, "persistentVolumeReclaimPolicy").equals("Recycle")) {
            errors.forbidden(
                    "spec.persistentVolumeReclaimPolicy",
                    "may not be 'recycle' for a hostPath mount of '/'");
        }
        return errors.causes();
    }

    private static void validateCapacity(JsonNode capacity, FieldErrors errors) {
        if (capacity.isEmpty()) {
            errors.required("spec.capacity");
        }
        if (capacity.has("storage") && capacity.size() == 1) {
            PersistentVolumeClaimValidation.validateSize(
                    capacity.path("storage"), "spec.capacity[storage]", errors);
        } else {
            errors.notSupportedValue(
                    "spec.capacity",
                    capacity.isMissingNode() ? "null" : capacity,
                    List.of("storage"));
        }
    }

    private static void validateNodeAffinity(JsonNode spec, FieldErrors errors) {
        if (spec.has("nodeAffinity")) {
            NodeSelectorValidation.validateRequired(
                    Json.at(spec, "nodeAffinity", "required"),
                    "spec.nodeAffinity.required",
                    errors);
        } else if (spec.has("local")) {
            errors.required("spec.nodeAffinity", "Local volume requires node affinity");
        }
    }

    /** Only CSI volumes support a VolumeAttributesClass (KEP-3751). */
    private static void validateAttributesClass(JsonNode spec, FieldErrors errors) {
        if (!spec.has("volumeAttributesClassName")) {
            return;
        }
        if (Json.text(spec, "volumeAttributesClassName").isEmpty()) {
            errors.required("spec.volumeAttributesClassName", "an empty string is disallowed");
        }
        if (!spec.has("csi")) {
            errors.required("spec.csi", "has to be specified when using volumeAttributesClassName");
        }
    }

    /** Returns the volume source: the spec without the fields common to all volumes. */
    static ObjectNode source(JsonNode spec) {
        ObjectNode source = Json.object();
        if (spec instanceof ObjectNode all) {
            source.setAll(all);
        }
        return source.remove(COMMON_FIELDS);
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode volume, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(volume));
        JsonNode before = old.path("spec");
        if (!SemanticEquality.isEqual(source(volume.path("spec")), source(before))) {
            errors.forbidden(
                    "spec.persistentvolumesource",
                    "spec.persistentvolumesource is immutable after creation");
        }
        JsonNode mode = Json.at(volume, "spec", "volumeMode");
        if (!mode.equals(before.path("volumeMode"))) {
            errors.immutable("spec.volumeMode", mode);
        }
        return errors.causes();
    }
}
