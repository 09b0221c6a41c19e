package dev.kaptan.rehearsal.cluster;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.state.NodeRequirements;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Workload;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Gives the nodes the labels and extended resources that Pods ask for, and opens readiness gates.
 */
final class NodeAssumptions {

    private static final int MAX_NODES = 10;

    private final ApiAccess api;
    private final boolean mayAddNodes;
    private final BiConsumer<String, ObjectRef> assumptions;

    /** Each Pod gets its labels once, since another may need other values. */
    private final Set<String> served = new HashSet<>();

    NodeAssumptions(ApiAccess api, BiConsumer<String, ObjectRef> assumptions, boolean mayAddNodes) {
        this.mayAddNodes = mayAddNodes;
        this.api = api;
        this.assumptions = assumptions;
    }

    /**
     * Returns whether it has changed anything.
     *
     * @param changeNodes false if the user has described them
     * @param running whether the version is known to run, so that there must be room for its Pods
     */
    boolean supply(ClusterState state, boolean changeNodes, boolean running) {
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
            if (changeNodes && mayAddNodes && running && addNodes(workload, pods, state)) {
                return true;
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

    /** Gives replicas that cannot share a node one each, and one more for their rollout. */
    private boolean addNodes(Workload workload, List<ObjectNode> pods, ClusterState state) {
        var nodes = state.ofKind("Node");
        int wanted = Math.min(MAX_NODES, workload.replicas() + 1);
        if (nodes.size() >= wanted
                || pods.stream().noneMatch(pod -> pod.path("spec").has("nodeName"))
                || pods.stream()
                        .noneMatch(pod ->
                                Json.text(ClusterState.condition(pod, "PodScheduled"), "reason")
                                        .equals("Unschedulable"))) {
            return false;
        }
        for (int i = nodes.size(); i < wanted; i++) {
            var name = "assumed-" + (i + 1);
            var node = ApiAccess.newObject(new ObjectRef("", "Node", "", name));
            var labels =
                    Json.ensureObject(node, "metadata", "labels")
                            .setAll(
                                    Json.ensureObject(
                                            nodes.getFirst().deepCopy(), "metadata", "labels"));
            var first = ObjectRef.of(nodes.getFirst()).name();
            labels.propertyNames().stream()
                    .filter(key -> Json.text(labels, key).equals(first))
                    .toList()
                    .forEach(key -> labels.put(key, name));
            labels.put(SimulatedNodes.LABEL, "true");
            api.create(node);
        }
        assumptions.accept("The cluster has %d nodes.".formatted(wanted), workload.ref());
        return true;
    }
}
