package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.List;
import java.util.stream.Stream;

/**
 * The strategy for PersistentVolumeClaims, based on upstream's registry/core/persistentvolumeclaim.
 */
public final class PersistentVolumeClaimStrategy extends StatusStrategy {

    @Override
    public void prepareForCreate(ObjectNode claim) {
        super.prepareForCreate(claim);
        applyDefaults(claim);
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
    public void validateCreate(Field claim) {
        PersistentVolumeClaimValidation.validateSpec(claim.get("spec"));
    }

    @Override
    public void validateUpdate(Field claim, Field old) {
        validateCreate(claim);
        validateClassUpdate(claim, old);
        boolean bound = old.get("status", "phase").is("Bound");
        Field requested = claim.get("spec", "resources", "requests", "storage");
        if (!SemanticEquality.isEqual(
                immutableFields(claim.object(), old.object(), bound),
                immutableFields(old.object(), old.object(), bound))) {
            claim.get("spec")
                    .forbidden(
                            "spec is immutable after creation except resources.requests and"
                                    + " volumeAttributesClassName for bound claims");
        } else if (isLess(requested, old.get("spec", "resources", "requests", "storage"))
                && !isLess(old.get("status", "capacity", "storage"), requested)) {
            requested.forbidden("field can not be less than status.capacity");
        }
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
        if (!old.path("spec").has("storageClassName")) {
            spec.remove("storageClassName");
        }
        if (bound) {
            spec.remove("volumeAttributesClassName");
            Json.ensureObject(spec, "resources", "requests").remove("storage");
        }
        return spec;
    }

    private static boolean isLess(Field size, Field other) {
        return size.isSet() && other.isSet() && size.quantity().compareTo(other.quantity()) < 0;
    }

    @Override
    public void applyDefaults(ObjectNode claim) {
        ObjectNode status = Json.ensureObject(claim, "status");
        status.putIfAbsent("phase", status.stringNode("Pending"));
    }

    @Override
    public void validateStatusUpdate(Field claim, Field old) {
        Field status = claim.get("status");
        for (Field amounts : List.of(status.get("capacity"), status.get("allocatedResources"))) {
            amounts.keys().stream()
                    .map(amounts::key)
                    .forEach(amount ->
                            amount.with(Json.number(amount.quantity().amount().longValue()))
                                    .invalidIf(
                                            amount.quantity().signum() < 0,
                                            "must be a valid resource quantity"));
        }
        Field resizes = status.get("allocatedResourceStatuses");
        for (Field byResource : List.of(status.get("allocatedResources"), resizes)) {
            for (String name : byResource.keys()) {
                if (ResourceNames.isNative(name)
                        && !name.equals("storage")
                        && NameValidation.qualifiedName(name).isEmpty()) {
                    byResource.with(StringNode.valueOf(name)).requireOneOf("storage");
                } else {
                    byResource.check(name, NameValidation::qualifiedName);
                }
            }
        }
        resizes.keys()
                .forEach(name ->
                        resizes.key(name)
                                .reportedAt(resizes)
                                .requireOneOf(
                                        "ControllerResizeInProgress",
                                        "ControllerResizeInfeasible",
                                        "NodeResizePending",
                                        "NodeResizeInProgress",
                                        "NodeResizeInfeasible"));
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        Field claim = Field.of(object);
        return Stream.concat(
                        PersistentVolumeClaimValidation.annotationWarnings(claim).stream(),
                        PersistentVolumeClaimValidation.warnings(claim.get("spec")).stream())
                .toList();
    }

    /** The annotation is immutable, unless the class moves from it to the field. */
    private static void validateClassUpdate(Field claim, Field old) {
        String[] annotation = {
            "metadata", "annotations", PersistentVolumeClaimValidation.CLASS_ANNOTATION
        };
        Field name = claim.get("spec", "storageClassName");
        boolean isMoved =
                !old.get("spec", "storageClassName").isSet()
                        && name.isSet()
                        && !name.differsFrom(old.get(annotation))
                        && !claim.get(annotation).isSet();
        claim.get(annotation)
                .invalidIf(
                        !isMoved && !claim.get(annotation).is(old.get(annotation).text()),
                        "field is immutable");
        Field attributes = claim.get("spec", "volumeAttributesClassName");
        if (attributes.isEmpty()
                && attributes.differsFrom(old.get("spec", "volumeAttributesClassName"))
                && old.get("status", "currentVolumeAttributesClassName").isSet()) {
            attributes.forbidden(
                    "update to "
                            + (attributes.isSet() ? "empty string" : "nil")
                            + " is forbidden when status.currentVolumeAttributesClassName is not"
                            + " nil");
        }
    }
}
