package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * Allows a bound PersistentVolumeClaim to grow only if its StorageClass allows volume expansion.
 * Validation rejects resizing unbound claims.
 */
public final class PersistentVolumeClaimResize implements ValidatingAdmissionPlugin {

    private final @Nullable ServedResource classes;

    public PersistentVolumeClaimResize(ServedResources resources) {
        this.classes = resources.find("storage.k8s.io", "v1", "storageclasses");
    }

    @Override
    public String name() {
        return "PersistentVolumeClaimResize";
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode old = request.oldObject();
        if (request.operation() != Operation.UPDATE
                || old == null
                || !request.isFor("", "persistentvolumeclaims")
                || size(request.requireObject()).compareTo(size(old)) <= 0) {
            return;
        }
        if (!canGrow(Json.text(old, "spec", "storageClassName"))) {
            throw request.forbidden(
                    "only dynamically provisioned pvc can be resized and the storageclass that"
                            + " provisions the pvc must support resize");
        }
    }

    private static Quantity size(ObjectNode claim) {
        String text = Json.text(claim, "spec", "resources", "requests", "storage");
        return text.isEmpty() ? Quantity.ZERO : Quantity.parse(text);
    }

    private boolean canGrow(String name) {
        var found =
                classes == null || name.isEmpty()
                        ? null
                        : classes.readCached(classes.key("", name));
        return found != null && found.object().path("allowVolumeExpansion").asBoolean(false);
    }
}
