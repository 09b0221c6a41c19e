package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** The strategy for VolumeAttachments, based on upstream's registry/storage/volumeattachment. */
public final class VolumeAttachmentStrategy extends StatusStrategy {

    private static final String ONE_SOURCE =
            "must specify exactly one of inlineVolumeSpec and persistentVolumeName";

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field attachment) {
        Field source = attachment.get("spec", "source");
        Field name = source.get("persistentVolumeName");
        Field inline = source.get("inlineVolumeSpec");
        if (name.isSet() && inline.isSet()) {
            source.forbidden(ONE_SOURCE);
        } else if (name.isSet()) {
            name.require("must specify non empty persistentVolumeName");
            name.check(NameValidation::dnsSubdomain);
        } else if (inline.isSet()) {
            validateInlineVolume(inline);
        } else {
            source.required(ONE_SOURCE);
        }
    }

    private static void validateInlineVolume(Field spec) {
        PersistentVolumeClaimValidation.validateAccessModes(spec.get("accessModes"), "");
        spec.get("csi")
                .requiredIf(
                        !spec.has("csi"), "has to be specified in the context of inline volumes");
        for (String name : List.of("claimRef", "capacity", "nodeAffinity", "storageClassName")) {
            spec.get(name).forbidIfSet("may not be specified in the context of inline volumes");
        }
        PersistentVolumeStrategy.validateSource(spec);
    }

    @Override
    public void validateUpdate(Field attachment, Field old) {
        attachment.get("spec").requireUnchanged(old.get("spec"));
    }

    @Override
    protected boolean statusUpdateKeepsMetadata() {
        return true;
    }

    @Override
    public void validateStatusUpdate(Field attachment, Field old) {
        for (String error : List.of("attachError", "detachError")) {
            attachment.get("status", error, "errorCode").requireBetween(0, Integer.MAX_VALUE);
        }
    }
}
