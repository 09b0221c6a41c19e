package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.builtin.claim.VolumeSourceValidation;
import dev.kaptan.api.model.builtin.pod.NodeSelectorValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.StatusStrategy;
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
    public void validateCreate(Field volume) {
        Field spec = volume.get("spec");
        PersistentVolumeClaimValidation.validateAccessModes(spec.get("accessModes"), "");
        validateCapacity(spec.get("capacity"));
        validateSource(spec);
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
            volume.get("metadata", "annotations", "volume.beta.kubernetes.io/mount-options")
                    .forbidIfSet("may not specify mount options for this volume type");
        }
        if (spec.has("nodeAffinity")) {
            NodeSelectorValidation.validateRequired(spec.get("nodeAffinity", "required"));
        } else {
            spec.get("nodeAffinity")
                    .requiredIf(spec.has("local"), "Local volume requires node affinity");
        }
        if (spec.has("volumeAttributesClassName")) {
            spec.get("volumeAttributesClassName").require("an empty string is disallowed");
            spec.get("csi")
                    .requiredIf(
                            !spec.has("csi"),
                            "has to be specified when using volumeAttributesClassName");
        }
        Field policy = spec.get("persistentVolumeReclaimPolicy");
        policy.forbiddenIf(
                spec.get("hostPath", "path").is("/") && policy.is("Recycle"),
                "may not be 'recycle' for a hostPath mount of '/'");
    }

    private static void validateCapacity(Field capacity) {
        capacity.require();
        if (capacity.has("storage") && capacity.size() == 1) {
            PersistentVolumeClaimValidation.validateSize(capacity.key("storage"));
        } else {
            capacity.notSupported(capacity.isSet() ? capacity.value() : "null", List.of("storage"));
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
    public void validateUpdate(Field volume, Field old) {
        validateCreate(volume);
        Field spec = volume.get("spec");
        Field before = old.get("spec");
        ObjectNode source = source(spec.value()).deepCopy();
        if (source.get("csi") instanceof ObjectNode csi
                && !before.get("csi").has("controllerExpandSecretRef")) {
            csi.remove("controllerExpandSecretRef"); // It may be set once.
        }
        Field affinity = spec.get("nodeAffinity").reportedAt("nodeAffinity");
        affinity.invalidIf(
                before.has("nodeAffinity")
                        && !withCurrentLabels(before.get("nodeAffinity").value())
                                .equals(withCurrentLabels(affinity.value())),
                "field is immutable, except for updating from beta label to GA");
        Field attributes = spec.get("volumeAttributesClassName");
        attributes.forbiddenIf(
                before.has("volumeAttributesClassName") && !attributes.isSet(),
                "update from non-nil value to nil is forbidden");
        spec.get("persistentvolumesource")
                .forbiddenIf(
                        !SemanticEquality.isEqual(source, source(before.value())),
                        "spec.persistentvolumesource is immutable after creation");
        spec.get("volumeMode").reportedAt("volumeMode").requireUnchanged(before.get("volumeMode"));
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
        // Upstream warns of Flocker only in a Pod.
        VolumeSourceValidation.warnings(spec)
                .filter(each -> !each.startsWith("spec.flocker:"))
                .forEach(warnings::add);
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
