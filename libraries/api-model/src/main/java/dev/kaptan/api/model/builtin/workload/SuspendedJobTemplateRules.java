package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * What may change in the template of a suspended Job: where its Pods run (KEP-2926) and the
 * resources of their containers (KEP-5440).
 */
final class SuspendedJobTemplateRules {

    private SuspendedJobTemplateRules() {}

    /** Whether the stored Job is at rest, and the update changes no other part of its template. */
    static boolean allowsChange(ObjectNode job, ObjectNode old) {
        return isAtRest(old) && SemanticEquality.of(fixedPart(job), fixedPart(old));
    }

    /** A Job that has run is at rest when its controller has seen the wish and ended its Pods. */
    private static boolean isAtRest(ObjectNode job) {
        boolean seen =
                Json.objectsAt(job, "status", "conditions").stream()
                        .anyMatch(condition ->
                                Json.text(condition, "type").equals("Suspended")
                                        && Json.text(condition, "status").equals("True"));
        return Json.at(job, "spec", "suspend").asBoolean(false)
                && (seen || Json.text(job, "status", "startTime").isEmpty())
                && Json.at(job, "status", "active").asLong(0) == 0;
    }

    private static ObjectNode fixedPart(ObjectNode job) {
        ObjectNode stated = Json.objectAt(job, "spec", "template");
        ObjectNode template = stated == null ? Json.object() : stated.deepCopy();
        Json.ensureObject(template, "metadata").remove(List.of("labels", "annotations"));
        ObjectNode pod = Json.ensureObject(template, "spec");
        pod.remove(List.of("nodeSelector", "tolerations", "schedulingGates"));
        Json.ensureObject(pod, "affinity").remove("nodeAffinity");
        for (String list : List.of("containers", "initContainers")) {
            Json.objectsAt(pod, list).forEach(container -> container.remove("resources"));
        }
        return template;
    }
}
