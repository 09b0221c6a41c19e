package dev.kaptan.differential.scenario;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.Observation;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes from masked objects what depends on timing, and orders what has no defined order. */
final class CanonicalForm {
    /** Upstream leaves it out if the change came in the same second as the one before. */
    private static final String TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time";

    /** What tells apart objects whose masked names are equal. */
    private static final List<String> DISTINGUISHING =
            List.of(
                    "/metadata/name",
                    "/metadata/deletionGracePeriodSeconds",
                    "/metadata/labels",
                    "/metadata/ownerReferences",
                    "/spec/affinity",
                    "/spec/nodeName",
                    "/status/phase",
                    "/status/conditions/Ready/status",
                    "/status/conditions/DisruptionTarget/status",
                    "/addressType",
                    "/endpoints",
                    "/ports");

    static final Comparator<JsonNode> ORDER =
            Comparator.comparing(object ->
                    DISTINGUISHING.stream()
                            .map(pointer -> text(object.at(pointer)))
                            .toList()
                            .toString());

    private CanonicalForm() {}

    /** Changes and returns the object. */
    static ObjectNode of(String kind, ObjectNode object) {
        keyConditionsByType(object);
        Json.at(object, "metadata", "managedFields").forEach(CanonicalForm::disownTimes);
        switch (kind) {
            case "Endpoints" -> {
                removeTriggerTime(object);
                object.path("subsets").forEach(subset -> subset.forEach(CanonicalForm::sort));
                sort(object.path("subsets"));
            }
            case "EndpointSlice" -> {
                removeTriggerTime(object);
                // It counts the writes, and one write may cover several changes.
                Json.ensureObject(object, "metadata").remove("generation");
                sort(object.path("endpoints"));
                sort(object.path("ports"));
            }
            case "Deployment" -> mergeProgressReasons(object);
            case "Pod" -> cutPreemptionMessage(object);
            case "Node" -> sort(Json.at(object, "spec", "taints"));
            case "Secret" -> decodeData(object);
            default -> {}
        }
        return object;
    }

    /** Writing a time makes its writer the owner only if a new second has begun. */
    private static void disownTimes(JsonNode fields) {
        if (fields instanceof ObjectNode object) {
            object.remove(
                    List.of(
                            "f:lastTransitionTime",
                            "f:lastHeartbeatTime",
                            "f:lastUpdateTime",
                            "f:lastPhaseTransitionTime"));
            object.forEach(CanonicalForm::disownTimes);
        }
    }

    /** The order of conditions is that of their last changes. */
    private static void keyConditionsByType(ObjectNode object) {
        var conditions = Json.objectsAt(object, "status", "conditions");
        if (!conditions.isEmpty()) {
            var byType = Json.ensureObject(object, "status").putObject("conditions");
            conditions.forEach(condition -> byType.set(Json.text(condition, "type"), condition));
        }
    }

    /** Which of them stays depends on whether a sync sees the new ReplicaSet without its Pods. */
    private static void mergeProgressReasons(ObjectNode deployment) {
        var condition = Json.objectAt(deployment, "status", "conditions", "Progressing");
        if (condition != null
                && Set.of("NewReplicaSetCreated", "FoundNewReplicaSet", "ReplicaSetUpdated")
                        .contains(Json.text(condition, "reason"))) {
            condition
                    .put("reason", "<in progress>")
                    .put(
                            "message",
                            Json.text(condition, "message").replaceAll(".*\"(.*)\".*", "$1"));
        }
    }

    /** The end of the message depends on whether the Pod is tried again while its victims stop. */
    private static void cutPreemptionMessage(ObjectNode pod) {
        var condition = Json.objectAt(pod, "status", "conditions", "PodScheduled");
        if (condition != null
                && condition.has("message")
                && pod.path("status").has("nominatedNodeName")) {
            condition.put("message", Json.text(condition, "message").replaceAll("\\. .*", "."));
        }
    }

    /** Sorts the addresses or ports in a table cell; of a list that is cut, keeps the remainder. */
    static JsonNode cell(String kind, JsonNode cell) {
        if (!kind.startsWith("Endpoint")) {
            return cell;
        }
        var entries = cell.asString().replaceAll(".* \\+ ", "").split(",", -1);
        return JsonNodeFactory.instance.stringNode(
                Stream.of(entries).sorted().collect(Collectors.joining(",")));
    }

    private static void removeTriggerTime(ObjectNode object) {
        remove(object.path("metadata"), "annotations", TRIGGER_TIME);
        for (var entry : Json.objectsAt(object, "metadata", "managedFields")) {
            remove(Json.at(entry, "fieldsV1", "f:metadata"), "f:annotations", "f:" + TRIGGER_TIME);
        }
    }

    /** Removes a key from a map, and the map if that was its only key. */
    private static void remove(JsonNode parent, String field, String key) {
        if (parent.path(field) instanceof ObjectNode map) {
            map.remove(key);
            if (Set.of(".").containsAll(map.propertyNames())) {
                ((ObjectNode) parent).remove(field);
            }
        }
    }

    /** Tokens are signed with different keys, and the namespace differs between runs. */
    private static void decodeData(ObjectNode secret) {
        if (secret.path("data") instanceof ObjectNode data) {
            for (var key : List.copyOf(data.propertyNames())) {
                var value =
                        new String(
                                Base64.getDecoder().decode(Json.text(data, key)),
                                StandardCharsets.UTF_8);
                data.put(
                        key,
                        value.replaceAll("^ey[\\w-]+\\.[\\w-]+\\.[\\w-]+$", "<JWT>")
                                .replaceAll(ScenarioRun.NAMESPACE_PATTERN, "<namespace>"));
            }
        }
    }

    static void sort(JsonNode list) {
        if (list instanceof ArrayNode array) {
            var sorted =
                    array.valueStream().sorted(Comparator.comparing(CanonicalForm::text)).toList();
            array.removeAll().addAll(sorted);
        }
    }

    private static String text(JsonNode node) {
        return Observation.of(node).leaves().toString();
    }
}
