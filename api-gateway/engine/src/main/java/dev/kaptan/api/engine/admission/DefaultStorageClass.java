package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * Sets the default StorageClass on new PersistentVolumeClaims that specify none, as upstream does.
 */
public final class DefaultStorageClass implements MutatingAdmissionPlugin {

    private static final String IS_DEFAULT = "storageclass.kubernetes.io/is-default-class";
    private static final String LEGACY_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

    private final @Nullable ServedResource classes;

    public DefaultStorageClass(ServedResources resources) {
        this.classes = resources.find("storage.k8s.io", "v1", "storageclasses");
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (request.operation() != Operation.CREATE
                || !request.isFor("", "persistentvolumeclaims")) {
            return;
        }
        ObjectNode claim = request.requireObject();
        ObjectNode spec = Json.ensureObject(claim, "spec");
        if (spec.has("storageClassName")
                || Json.at(claim, "metadata", "annotations").has(LEGACY_CLASS_ANNOTATION)) {
            return;
        }
        String standard = DefaultClassResolver.find(classes, IS_DEFAULT);
        if (standard != null) {
            spec.put("storageClassName", standard);
        }
    }
}
