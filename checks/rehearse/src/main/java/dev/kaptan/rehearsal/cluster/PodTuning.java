package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.PodReferences;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/**
 * Makes real Pods show soon how they fare. It leaves a Pod without a controller alone, because its
 * manifest could not be applied again.
 */
final class PodTuning implements MutatingAdmissionPlugin {

    static final int MAX_GRACE_SECONDS = 10;

    @Override
    public void mutate(AdmissionRequest request) {
        if (request.isFor("", "pods")
                && request.operation() == AdmissionRequest.Operation.CREATE
                && !ClusterState.controllerOf(request.requireObject()).isMissingNode()) {
            tune(Json.ensureObject(request.requireObject(), "spec"));
        }
    }

    static void tune(ObjectNode spec) {
        spec.remove(List.of("runtimeClassName", "overhead"));
        var grace = "terminationGracePeriodSeconds";
        spec.put(grace, Math.min(spec.path(grace).asLong(MAX_GRACE_SECONDS), MAX_GRACE_SECONDS));
        for (var each : PodReferences.containers(spec)) {
            var container = (ObjectNode) each;
            container.put("terminationMessagePolicy", "FallbackToLogsOnError");
            // Otherwise a Pod would be ready for half a minute before this probe kills it.
            var liveness = container.path("livenessProbe");
            if (!container.has("startupProbe")
                    && liveness.isObject()
                    && hasPort(container, liveness)) {
                container.set("startupProbe", liveness.deepCopy());
            }
            Stream.of("startupProbe", "readinessProbe")
                    .flatMap(field -> Stream.ofNullable(Json.objectAt(container, field)))
                    .forEach(PodTuning::runEverySecond);
        }
    }

    /** The kubelet ignores a liveness probe on an unknown port, but not a startup probe. */
    private static boolean hasPort(JsonNode container, JsonNode probe) {
        return probe.findValues("port").stream()
                .filter(JsonNode::isString)
                .allMatch(container.path("ports").findValues("name")::contains);
    }

    /** The probe gives up no sooner than before. */
    private static void runEverySecond(ObjectNode probe) {
        long timeoutSeconds =
                probe.path("initialDelaySeconds").asLong(0)
                        + probe.path("periodSeconds").asLong(1)
                                * probe.path("failureThreshold").asLong(1);
        probe.put("periodSeconds", 1)
                .put("failureThreshold", (int) Math.min(timeoutSeconds, Integer.MAX_VALUE))
                .remove("initialDelaySeconds");
    }
}
