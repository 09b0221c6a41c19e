package dev.kaptan.api.engine.admission.limitrange;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import java.util.List;
import java.util.Set;

/**
 * Upstream's LimitRanger: sets default container requests and limits, and rejects Pods and
 * PersistentVolumeClaims outside their namespace's bounds. Only Pod creations and resizes are
 * checked, because other updates cannot change container resources. LimitRanges are read from the
 * watch cache, so a new one takes effect shortly after its creation.
 */
public final class LimitRanger implements MutatingAdmissionPlugin, ValidatingAdmissionPlugin {

    private final ServedResource ranges;

    public LimitRanger(ServedResources resources) {
        this.ranges = resources.require("", "v1", "limitranges");
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (isPodCreateOrResize(request)) {
            for (CachedObject range : ranges(request)) {
                ContainerDefaults.of(range.tree()).addTo(request.requireObject());
            }
        }
    }

    @Override
    public void validate(AdmissionRequest request) {
        boolean claim = isClaimWrite(request);
        if (!claim && !isPodCreateOrResize(request)) {
            return;
        }
        for (CachedObject range : ranges(request)) {
            var rangeValidator = new LimitRangeValidator(range.tree());
            Set<String> violations =
                    claim
                            ? rangeValidator.validateClaim(request.requireObject())
                            : rangeValidator.validatePod(request.requireObject());
            if (!violations.isEmpty()) {
                throw request.forbidden(text(violations));
            }
        }
    }

    private List<CachedObject> ranges(AdmissionRequest request) {
        return ranges.cache().withOwnWrites().all(ranges.prefix(request.namespace()));
    }

    private static boolean isPodCreateOrResize(AdmissionRequest request) {
        return request.operation() == Operation.CREATE && request.isFor("", "pods")
                || request.operation() == Operation.UPDATE
                        && request.subresource().equals("resize")
                        && !MetadataFields.isDeleting(request.requireObject());
    }

    private static boolean isClaimWrite(AdmissionRequest request) {
        return request.operation() != Operation.DELETE
                && request.isFor("", "persistentvolumeclaims")
                && !MetadataFields.isDeleting(request.requireObject());
    }

    /** Joins the messages like upstream's aggregate errors. */
    static String text(Set<String> violations) {
        String all = String.join(", ", violations);
        return violations.size() > 1 ? "[" + all + "]" : all;
    }
}
