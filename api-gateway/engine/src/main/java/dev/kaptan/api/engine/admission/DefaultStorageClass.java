package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/** Gives new claims that name no StorageClass the cluster's default one, as upstream. */
public final class DefaultStorageClass implements AdmissionPlugin {

    private static final String IS_DEFAULT = "storageclass.kubernetes.io/is-default-class";
    private static final String OLD_FIELD = "volume.beta.kubernetes.io/storage-class";

    private final @Nullable ServedResource classes;

    public DefaultStorageClass(ServedResources resources) {
        this.classes = resources.find("storage.k8s.io", "v1", "storageclasses");
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (request.operation() != Operation.CREATE
                || !request.isAbout("", "persistentvolumeclaims")) {
            return;
        }
        ObjectNode claim = request.requireObject();
        ObjectNode spec = Json.ensureObject(claim, "spec");
        if (spec.has("storageClassName")
                || Json.at(claim, "metadata", "annotations").has(OLD_FIELD)) {
            return;
        }
        String standard = DefaultClassResolver.among(classes, IS_DEFAULT);
        if (standard != null) {
            spec.put("storageClassName", standard);
        }
    }
}
