package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.resource.QosClass;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;

/** Matches Pods against quota scopes and determines whether they still consume quota. */
final class PodQuotaScopes {

    private PodQuotaScopes() {}

    /**
     * Returns whether a Pod has terminated or is past its deletion grace period. Such a Pod frees
     * its quota, so that a Pod stuck on a lost node can be replaced.
     */
    static boolean isTerminatedOrOverdue(ObjectNode pod, Instant now) {
        String phase = Json.text(pod, "status", "phase");
        if (phase.equals("Succeeded") || phase.equals("Failed")) {
            return true;
        }
        JsonNode metadata = pod.path("metadata");
        String deletion = Json.text(metadata, "deletionTimestamp");
        JsonNode grace = metadata.path("deletionGracePeriodSeconds");
        return !deletion.isEmpty()
                && grace.isNumber()
                && now.isAfter(Instant.parse(deletion).plusSeconds(grace.asLong()));
    }

    static boolean hasDeadline(ObjectNode pod) {
        JsonNode seconds = Json.at(pod, "spec", "activeDeadlineSeconds");
        return seconds.isNumber() && seconds.asLong() >= 0;
    }

    static boolean matchesScope(QuotaScope scope, ObjectNode pod) {
        return switch (scope.name()) {
            case "Terminating" -> hasDeadline(pod);
            case "NotTerminating" -> !hasDeadline(pod);
            case "BestEffort" -> PodQos.of(pod) == QosClass.BEST_EFFORT;
            case "NotBestEffort" -> PodQos.of(pod) != QosClass.BEST_EFFORT;
            case "PriorityClass" -> scope.selects(priorityClass(pod));
            case "CrossNamespacePodAffinity" -> usesCrossNamespaceAffinity(pod);
            default -> false;
        };
    }

    private static List<String> priorityClass(ObjectNode pod) {
        String name = Json.text(pod, "spec", "priorityClassName");
        return name.isEmpty() ? List.of() : List.of(name);
    }

    private static boolean usesCrossNamespaceAffinity(ObjectNode pod) {
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            JsonNode affinity = Json.at(pod, "spec", "affinity", kind);
            for (JsonNode term : affinity.path("requiredDuringSchedulingIgnoredDuringExecution")) {
                if (namesNamespaces(term)) {
                    return true;
                }
            }
            for (JsonNode term : affinity.path("preferredDuringSchedulingIgnoredDuringExecution")) {
                if (namesNamespaces(term.path("podAffinityTerm"))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean namesNamespaces(JsonNode term) {
        return !term.path("namespaces").isEmpty() || term.path("namespaceSelector").isObject();
    }
}
