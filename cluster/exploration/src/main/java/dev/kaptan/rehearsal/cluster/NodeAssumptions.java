package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.PodReferences;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Gives the nodes the labels and extended resources that Pods ask for, and opens readiness gates.
 */
final class NodeAssumptions {

    /** Labels that identify a node, or that it cannot have with another value. */
    private static final Set<String> FIXED =
            Set.of("kubernetes.io/hostname", "kubernetes.io/os", "beta.kubernetes.io/os");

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
            var own = Json.at(node, "metadata", "labels");
            var patch = Json.object();
            var labels = patch.putObject("metadata").putObject("labels");
            requiredLabels(spec)
                    .forEach((key, values) -> {
                        boolean matches =
                                own.has(key)
                                        && (values.isEmpty()
                                                || values.contains(Json.text(own, key)));
                        if (!matches && !FIXED.contains(key) && (overwrite || !own.has(key))) {
                            labels.put(
                                    key,
                                    values.isEmpty()
                                            ? ObjectRef.of(node).name()
                                            : values.getFirst());
                            assumptions.accept(
                                    "Nodes have the label %s%s."
                                            .formatted(
                                                    key,
                                                    values.isEmpty()
                                                            ? ""
                                                            : "=" + values.getFirst()),
                                    workload);
                        }
                    });
            var resources = Json.object();
            extendedResources(spec)
                    .filter(name -> !Json.at(node, "status", "allocatable").has(name))
                    .forEach(name -> {
                        resources.put(name, name.startsWith("hugepages-") ? "64Gi" : "1000");
                        assumptions.accept("Nodes have enough %s.".formatted(name), workload);
                    });
            if (!labels.isEmpty() || !resources.isEmpty()) {
                patch.putObject("status").set("capacity", resources).set("allocatable", resources);
                api.patch(node, "/status", patch);
                changed = true;
            }
        }
        return changed;
    }

    /** Returns the values that each label may have; none if any will do. */
    private static Map<String, List<String>> requiredLabels(JsonNode spec) {
        var required = "requiredDuringSchedulingIgnoredDuringExecution";
        var labels = new TreeMap<String, List<String>>();
        Stream.of(
                        spec.path("topologySpreadConstraints"),
                        Json.at(spec, "affinity", "podAffinity", required))
                .flatMap(JsonNode::valueStream)
                .forEach(each -> labels.put(Json.text(each, "topologyKey"), List.of()));
        for (var each :
                Json.at(spec, "affinity", "nodeAffinity", required, "nodeSelectorTerms")
                        .path(0)
                        .path("matchExpressions")) {
            if (Json.text(each, "operator").matches("In|Exists")) {
                labels.put(Json.text(each, "key"), Json.strings(each.path("values")));
            }
        }
        spec.path("nodeSelector")
                .forEachEntry((key, value) -> labels.put(key, List.of(value.asString(""))));
        return labels;
    }

    private static Stream<String> extendedResources(JsonNode spec) {
        return PodReferences.containers(spec).stream()
                .flatMap(container ->
                        Json.at(container, "resources", "limits").propertyNames().stream())
                .filter(name -> name.contains("/") || name.startsWith("hugepages-"));
    }
}
