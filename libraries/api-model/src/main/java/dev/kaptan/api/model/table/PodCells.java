package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Map;

/** Computes the Table cells of Pods. */
final class PodCells {

    static final Map<String, CellFunction> ALL =
            Map.of(
                    "podReady",
                    CellFunction.text(pod -> PodStatusSummary.of(pod).readiness()),
                    "podStatus",
                    CellFunction.text(pod -> PodStatusSummary.of(pod).reason()),
                    "podRestarts",
                    PodCells::restarts,
                    "podIp",
                    CellFunction.text(PodCells::address),
                    "podNode",
                    CellFunction.text(pod ->
                            CellFunction.orElse(
                                    Json.text(pod, "spec", "nodeName"), CellFunction.NONE)),
                    "podNominatedNode",
                    CellFunction.text(pod ->
                            CellFunction.orElse(
                                    Json.text(pod, "status", "nominatedNodeName"),
                                    CellFunction.NONE)),
                    "podReadinessGates",
                    CellFunction.text(PodCells::readinessGates));

    private PodCells() {}

    private static JsonNode restarts(ObjectNode pod, Instant now) {
        return JsonNodeFactory.instance.stringNode(PodStatusSummary.of(pod).restarts(now));
    }

    private static String address(ObjectNode pod) {
        String first = Json.at(pod, "status", "podIPs").path(0).path("ip").asString("");
        return CellFunction.orElse(
                CellFunction.orElse(first, Json.text(pod, "status", "podIP")), CellFunction.NONE);
    }

    private static String readinessGates(ObjectNode pod) {
        JsonNode gates = Json.at(pod, "spec", "readinessGates");
        if (gates.isEmpty()) {
            return CellFunction.NONE;
        }
        long open =
                gates.valueStream()
                        .filter(gate ->
                                conditionIsTrue(pod, gate.path("conditionType").asString("")))
                        .count();
        return open + "/" + gates.size();
    }

    static boolean conditionIsTrue(ObjectNode object, String type) {
        return Json.objectsAt(object, "status", "conditions").stream()
                .anyMatch(condition ->
                        condition.path("type").asString("").equals(type)
                                && condition.path("status").asString("").equals("True"));
    }
}
