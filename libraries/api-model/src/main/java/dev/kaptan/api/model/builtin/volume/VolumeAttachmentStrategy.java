package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** The strategy for VolumeAttachments, based on upstream's registry/storage/volumeattachment. */
public final class VolumeAttachmentStrategy extends StatusStrategy {

    private static final String SOURCE = "spec.source";
    private static final String ONE_SOURCE =
            "must specify exactly one of inlineVolumeSpec and persistentVolumeName";

    @Override
    public List<Cause> validateCreate(ObjectNode attachment) {
        var errors = new FieldErrors();
        JsonNode source = Json.at(attachment, "spec", "source");
        boolean named = source.has("persistentVolumeName");
        boolean inline = source.has("inlineVolumeSpec");
        if (named && inline) {
            errors.forbidden(SOURCE, ONE_SOURCE);
        } else if (named) {
            validateVolumeName(source.path("persistentVolumeName").asString(""), errors);
        } else if (inline) {
            validateInlineVolume(
                    source.path("inlineVolumeSpec"), SOURCE + ".inlineVolumeSpec", errors);
        } else {
            errors.required(SOURCE, ONE_SOURCE);
        }
        return errors.causes();
    }

    private static void validateVolumeName(String name, FieldErrors errors) {
        String path = SOURCE + ".persistentVolumeName";
        if (name.isEmpty()) {
            errors.required(path, "must specify non empty persistentVolumeName");
        }
        errors.invalid(path, name, NameValidation.dnsSubdomain(name));
    }

    private static void validateInlineVolume(JsonNode volume, String path, FieldErrors errors) {
        PersistentVolumeClaimValidation.validateAccessModes(
                volume.path("accessModes"), path + ".accessModes", errors);
        if (!volume.has("csi")) {
            errors.required(path + ".csi", "has to be specified in the context of inline volumes");
        }
        var spec = new Field(volume, path, errors);
        Stream.of("claimRef", "capacity", "nodeAffinity", "storageClassName")
                .forEach(name ->
                        spec.get(name)
                                .forbidIfSet(
                                        "may not be specified in the context of inline volumes"));
        PersistentVolumeStrategy.validateSource(spec);
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode attachment, ObjectNode old) {
        var errors = new FieldErrors();
        if (!SemanticEquality.isEqual(attachment.path("spec"), old.path("spec"))) {
            errors.immutable("spec", attachment.path("spec"));
        }
        return errors.causes();
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForStatusUpdate(object, old);
        KindStrategySupport.restoreMetadata(object, old);
    }

    @Override
    public List<String> resetFields(String subresource) {
        return subresource.isEmpty() ? List.of() : List.of("metadata", "spec");
    }
}
