package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.state.NodeRequirements;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Gives the nodes the labels and extended resources that Pods ask for, and opens readiness gates.
 */
final class NodeAssumptions {

    private final ApiAccess api;
    private final BiConsumer<String, ObjectRef> assumptions;

    /** Each Pod gets its labels once, since another may need other values. */
    private final Set<String> served = new HashSet<>();

    NodeAssumptions(ApiAccess api, BiConsumer<String, ObjectRef> assumptions) {
        this.api = api;
        this.assumptions = assumptions;
    }

    /**
     * Returns whether it has changed anything.
     *
     * @param changeNodes false if the user has described them
     */
    boolean supply(ClusterState state, boolean changeNodes) {
        boolean changed = false;
        for (var workload : state.workloads()) {
            var pods = state.podsOf(workload);
            for (var pod : pods) {
                changed |= openGates(pod, workload.ref());
                if (changeNodes
                        && Json.text(ClusterState.condition(pod, "PodScheduled"), "reason")
                                .equals("Unschedulable")
                        && served.add(ClusterState.uid(pod))
                        && fit(pod.path("spec"), workload.ref(), state, true)) {
                    return true;
                }
            }
            if (changeNodes
                    && workload.ref().is("DaemonSet")
                    && pods.isEmpty()
                    && served.add(workload.podSpec().toString())
                    && fit(workload.podSpec(), workload.ref(), state, false)) {
                return true;
            }
        }
        return changed;
    }

    private boolean openGates(ObjectNode pod, ObjectRef workload) {
        var closed =
                Json.at(pod, "spec", "readinessGates")
                        .valueStream()
                        .map(gate -> Json.text(gate, "conditionType"))
                        .filter(type -> ClusterState.condition(pod, type).isMissingNode())
                        .toList();
        if (closed.isEmpty() || !ClusterState.isActive(pod)) {
            return false;
        }
        var patch = Json.object();
        var conditions =
                patch.putObject("status")
                        .putArray("conditions")
                        .addAll(Json.objectsAt(pod, "status", "conditions"));
        for (var type : closed) {
            conditions.addObject().put("type", type).put("status", "True");
            assumptions.accept(
                    "A controller sets the readiness gate %s.".formatted(type), workload);
        }
        api.patch(pod, "/status", patch);
        return true;
    }

    /**
     * @param overwrite whether a label may get another value, as if it were another node
     */
    private boolean fit(JsonNode spec, ObjectRef workload, ClusterState state, boolean overwrite) {
        boolean changed = false;
        for (var node : state.ofKind("Node")) {
            var unmet = NodeRequirements.of(spec).unmetBy(node, overwrite);
            if (!unmet.isEmpty()) {
                unmet.describe().forEach(each -> assumptions.accept(each, workload));
                api.patch(node, "/status", unmet.patchFor(node));
                changed = true;
            }
        }
        return changed;
    }
}
