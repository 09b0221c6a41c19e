package dev.kaptan.api.engine.admission.limitrange;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;

import java.util.List;
import java.util.Set;

/**
 * Upstream's LimitRanger: gives containers their default requests and limits, and refuses Pods and
 * claims beyond the bounds of their namespace. Containers never change with their Pod, so only new
 * Pods and resized ones are looked at. LimitRanges are taken from the watch cache: a new one holds
 * a moment after it was created.
 */
public final class LimitRanger implements AdmissionPlugin {

    private final ServedResource ranges;

    public LimitRanger(ServedResources resources) {
        this.ranges = resources.require("", "v1", "limitranges");
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (isAboutPod(request)) {
            for (CachedObject range : ranges(request)) {
                ContainerDefaults.of(range.tree()).addTo(request.requireObject());
            }
        }
    }

    @Override
    public void validate(AdmissionRequest request) {
        boolean claim = isAboutClaim(request);
        if (!claim && !isAboutPod(request)) {
            return;
        }
        for (CachedObject range : ranges(request)) {
            var bounds = new LimitRangeValidator(range.tree());
            Set<String> objections =
                    claim
                            ? bounds.objectionsToClaim(request.requireObject())
                            : bounds.objectionsToPod(request.requireObject());
            if (!objections.isEmpty()) {
                throw request.forbidden(text(objections));
            }
        }
    }

    private List<CachedObject> ranges(AdmissionRequest request) {
        return ranges.cache().withOwnWrites().all(ranges.prefix(request.namespace()));
    }

    private static boolean isAboutPod(AdmissionRequest request) {
        return request.operation() == Operation.CREATE && request.isAbout("", "pods")
                || request.operation() == Operation.UPDATE
                        && request.subresource().equals("resize")
                        && !MetadataFields.deleting(request.requireObject());
    }

    private static boolean isAboutClaim(AdmissionRequest request) {
        return request.operation() != Operation.DELETE
                && request.isAbout("", "persistentvolumeclaims")
                && !MetadataFields.deleting(request.requireObject());
    }

    /** As upstream joins errors. */
    static String text(Set<String> objections) {
        String all = String.join(", ", objections);
        return objections.size() > 1 ? "[" + all + "]" : all;
    }
}
