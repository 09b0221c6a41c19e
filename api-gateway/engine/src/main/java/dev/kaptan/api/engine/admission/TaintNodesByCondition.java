package dev.kaptan.api.engine.admission;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import tools.jackson.databind.node.ObjectNode;

/**
 * Taints new Nodes as not ready, so that no Pods are scheduled until a controller has observed them
 * ready.
 */
public final class TaintNodesByCondition implements MutatingAdmissionPlugin {

    private static final String NOT_READY = "node.kubernetes.io/not-ready";

    @Override
    public void mutate(AdmissionRequest request) {
        if (request.operation() != Operation.CREATE || !request.isFor("", "nodes")) {
            return;
        }
        ObjectNode spec = Json.ensureObject(request.requireObject(), "spec");
        boolean tainted =
                Json.objectsAt(spec, "taints").stream()
                        .anyMatch(taint ->
                                Json.text(taint, "key").equals(NOT_READY)
                                        && Json.text(taint, "effect").equals("NoSchedule"));
        if (!tainted) {
            spec.withArray("taints").addObject().put("key", NOT_READY).put("effect", "NoSchedule");
        }
    }
}
