package dev.kaptan.api.engine.admission;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

/**
 * Adds the in-use protection finalizers to new PersistentVolumeClaims, PersistentVolumes and
 * VolumeAttributesClasses. Controllers remove them later.
 */
public final class StorageObjectInUseProtection implements MutatingAdmissionPlugin {

    @Override
    public String name() {
        return "StorageObjectInUseProtection";
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (request.operation() != Operation.CREATE) {
            return;
        }
        if (request.isFor("", "persistentvolumeclaims")) {
            protect(request, "kubernetes.io/pvc-protection");
        } else if (request.isFor("", "persistentvolumes")) {
            protect(request, "kubernetes.io/pv-protection");
        } else if (request.isFor("storage.k8s.io", "volumeattributesclasses")) {
            protect(request, "kubernetes.io/vac-protection");
        }
    }

    private static void protect(AdmissionRequest request, String finalizer) {
        var finalizers =
                Json.ensureObject(request.requireObject(), "metadata").withArray("finalizers");
        if (finalizers.valueStream().noneMatch(each -> each.asString("").equals(finalizer))) {
            finalizers.add(finalizer);
        }
    }
}
