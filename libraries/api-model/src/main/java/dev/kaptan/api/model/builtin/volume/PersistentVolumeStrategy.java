package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.builtin.claim.VolumeSourceValidation;
import dev.kaptan.api.model.builtin.pod.NodeSelectorValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.DeprecatedNodeLabels;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The strategy for PersistentVolumes, based on upstream's registry/core/persistentvolume. */
public final class PersistentVolumeStrategy extends StatusStrategy {
    private static final String TRANSITION = "lastPhaseTransitionTime";

    /**
     * The volume sources, in the order in which upstream decides which of several is the extra one.
     */
    private static final List<String> SOURCES =
            List.of(
                    "hostPath",
                    "gcePersistentDisk",
                    "awsElasticBlockStore",
                    "glusterfs",
                    "flocker",
                    "nfs",
                    "rbd",
                    "quobyte",
                    "cephfs",
                    "iscsi",
                    "cinder",
                    "fc",
                    "flexVolume",
                    "azureFile",
                    "vsphereVolume",
                    "photonPersistentDisk",
                    "portworxVolume",
                    "azureDisk",
                    "scaleIO",
                    "local",
                    "storageos",
                    "csi");

    @Override
    public void applyDefaults(ObjectNode volume) {
        ObjectNode status = Json.ensureObject(volume, "status");
        status.putIfAbsent("phase", status.stringNode("Pending"));
    }

    /** Records when the phase changed, unless the client did (KEP-3762). */
    @Override
    public void recordTimes(ObjectNode volume, @Nullable ObjectNode old, Instant now) {
        ObjectNode status = Json.ensureObject(volume, "status");
        JsonNode before = old == null ? Json.object() : old.path("status");
        boolean isUnset = !status.hasNonNull(TRANSITION);
        if (!status.path("phase").equals(before.path("phase"))
                && (isUnset || status.get(TRANSITION).equals(before.get(TRANSITION)))) {
            status.put(TRANSITION, now.truncatedTo(ChronoUnit.SECONDS).toString());
        } else if (isUnset && before.has(TRANSITION)) {
            status.set(TRANSITION, before.get(TRANSITION));
        }
    }

    @Override
    public void prepareForCreate(ObjectNode volume) {
        super.prepareForCreate(volume);
        applyDefaults(volume);
    }

    @Override
    public List<Cause> validateCreate(ObjectNode volume) {
        var errors = new FieldErrors();
        JsonNode spec = volume.path("spec");
        PersistentVolumeClaimValidation.validateAccessModes(
                spec.path("accessModes"), "spec.accessModes", errors);
        validateCapacity(spec.path("capacity"), errors);
        validateSource(new Field(spec, "spec", errors));
        if (Stream.of(
                        "hostPath",
                        "local",
                        "flocker",
                        "flexVolume",
                        "fc",
                        "scaleIO",
                        "portworxVolume",
                        "csi")
                .anyMatch(spec::has)) {
            new Field(volume, "", errors)
                    .get("metadata", "annotations", "volume.beta.kubernetes.io/mount-options")
                    .forbidIfSet("may not specify mount options for this volume type");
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
        return source.retain(SOURCES);
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode volume, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(volume));
        JsonNode before = old.path("spec");
        ObjectNode source = source(volume.path("spec")).deepCopy();
        if (source.get("csi") instanceof ObjectNode csi
                && !before.path("csi").has("controllerExpandSecretRef")) {
            csi.remove("controllerExpandSecretRef"); // It may be set once.
        }
        Field spec = new Field(volume, "", errors).get("spec");
        spec.get("nodeAffinity")
                .reportedAt("nodeAffinity")
                .invalidIf(
                        before.has("nodeAffinity")
                                && !withCurrentLabels(before.get("nodeAffinity"))
                                        .equals(
                                                withCurrentLabels(
                                                        spec.get("nodeAffinity").value())),
                        "field is immutable, except for updating from beta label to GA");
        if (before.has("volumeAttributesClassName")
                && !spec.get("volumeAttributesClassName").isSet()) {
            spec.get("volumeAttributesClassName")
                    .forbidden("update from non-nil value to nil is forbidden");
        }
        if (!SemanticEquality.isEqual(source, source(before))) {
            errors.forbidden(
                    "spec.persistentvolumesource",
                    "spec.persistentvolumesource is immutable after creation");
        }
        JsonNode mode = Json.at(volume, "spec", "volumeMode");
        if (!mode.equals(before.path("volumeMode"))) {
            errors.immutable("volumeMode", mode);
        }
        return errors.causes();
    }

    /** Requires exactly one source, and validates it. */
    static void validateSource(Field spec) {
        List<String> types = SOURCES.stream().filter(spec.value()::has).toList();
        if (types.isEmpty()) {
            spec.required("must specify a volume type");
            return;
        }
        types.stream()
                .skip(1)
                .forEach(extra ->
                        spec.get(extra).forbidden("may not specify more than 1 volume type"));
        String type = types.getFirst();
        VolumeSourceValidation.validate(
                type,
                spec.get(type)
                        .reportedAt(spec.get(type.replace("gcePersistent", "persistent")).path()),
                true);
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        Field spec = Field.of(object).get("spec");
        var warnings =
                new ArrayList<>(
                        PersistentVolumeClaimValidation.annotationWarnings(Field.of(object)));
        if (spec.get("persistentVolumeReclaimPolicy").is("Recycle")) {
            warnings.add(
                    "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated."
                            + " Instead, the recommended approach is to use dynamic provisioning.");
        }
        spec.get("nodeAffinity", "required", "nodeSelectorTerms").items().stream()
                .flatMap(DeprecatedNodeLabels::ofExpressions)
                .forEach(warnings::add);
        VolumeSourceValidation.warnings(spec).forEach(warnings::add);
        return warnings;
    }

    /** Returns a copy of a node affinity in which each beta label is replaced by its successor. */
    private static JsonNode withCurrentLabels(JsonNode affinity) {
        JsonNode copy = affinity.deepCopy();
        copy.findParents("key")
                .forEach(requirement ->
                        ((ObjectNode) requirement)
                                .put(
                                        "key",
                                        DeprecatedNodeLabels.SUCCESSORS.getOrDefault(
                                                Json.text(requirement, "key"),
                                                Json.text(requirement, "key"))));
        return copy;
    }
}
