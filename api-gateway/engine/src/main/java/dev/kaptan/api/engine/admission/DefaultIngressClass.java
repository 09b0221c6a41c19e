package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/** Gives new Ingresses without a class the default one; upstream's DefaultIngressClass. */
public final class DefaultIngressClass implements AdmissionPlugin {

    private static final String GROUP = "networking.k8s.io";
    private static final String IS_DEFAULT = "ingressclass.kubernetes.io/is-default-class";

    /** The way of naming a class from before there were any. */
    private static final String OLD_CLASS = "kubernetes.io/ingress.class";

    private final @Nullable ServedResource classes;

    public DefaultIngressClass(ServedResources resources) {
        this.classes = resources.find(GROUP, "v1", "ingressclasses");
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (!request.isAbout(GROUP, "ingresses") || request.operation() != Operation.CREATE) {
            return;
        }
        ObjectNode ingress = request.requireObject();
        if (!Json.at(ingress, "spec", "ingressClassName").isMissingNode()
                || !Json.at(ingress, "metadata", "annotations", OLD_CLASS).isMissingNode()) {
            return;
        }
        String standard = DefaultClassResolver.among(classes, IS_DEFAULT);
        if (standard != null) {
            Json.ensureObject(ingress, "spec").put("ingressClassName", standard);
        }
    }
}
