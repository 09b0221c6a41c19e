package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/** Sets the default IngressClass on new Ingresses that specify none, as upstream does. */
public final class DefaultIngressClass implements MutatingAdmissionPlugin {

    private static final String GROUP = "networking.k8s.io";
    private static final String IS_DEFAULT = "ingressclass.kubernetes.io/is-default-class";

    /** The annotation that predates IngressClass objects. */
    private static final String LEGACY_CLASS_ANNOTATION = "kubernetes.io/ingress.class";

    private final @Nullable ServedResource classes;

    public DefaultIngressClass(ServedResources resources) {
        this.classes = resources.find(GROUP, "v1", "ingressclasses");
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (!request.isFor(GROUP, "ingresses") || request.operation() != Operation.CREATE) {
            return;
        }
        ObjectNode ingress = request.requireObject();
        if (!Json.at(ingress, "spec", "ingressClassName").isMissingNode()
                || !Json.at(ingress, "metadata", "annotations", LEGACY_CLASS_ANNOTATION)
                        .isMissingNode()) {
            return;
        }
        String standard = DefaultClassResolver.find(classes, IS_DEFAULT);
        if (standard != null) {
            Json.ensureObject(ingress, "spec").put("ingressClassName", standard);
        }
    }
}
