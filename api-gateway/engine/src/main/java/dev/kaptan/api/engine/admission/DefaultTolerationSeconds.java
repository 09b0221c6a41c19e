package dev.kaptan.api.engine.admission;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Adds five-minute tolerations for not-ready and unreachable nodes to Pods that lack them. */
public final class DefaultTolerationSeconds implements MutatingAdmissionPlugin {

    private static final int SECONDS = 300;
    private static final List<String> TAINTS =
            List.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable");

    @Override
    public void mutate(AdmissionRequest request) {
        if (request.object() == null || !request.isFor("", "pods")) {
            return;
        }
        ObjectNode spec = Json.ensureObject(request.requireObject(), "spec");
        for (String taint : TAINTS) {
            boolean tolerated =
                    Json.objectsAt(spec, "tolerations").stream()
                            .anyMatch(toleration -> tolerates(toleration, taint));
            if (!tolerated) {
                spec.withArray("tolerations")
                        .addObject()
                        .put("key", taint)
                        .put("operator", "Exists")
                        .put("effect", "NoExecute")
                        .put("tolerationSeconds", SECONDS);
            }
        }
    }

    private static boolean tolerates(ObjectNode toleration, String taint) {
        String key = Json.text(toleration, "key");
        String effect = Json.text(toleration, "effect");
        return (key.equals(taint) || key.isEmpty())
                && (effect.equals("NoExecute") || effect.isEmpty());
    }
}
