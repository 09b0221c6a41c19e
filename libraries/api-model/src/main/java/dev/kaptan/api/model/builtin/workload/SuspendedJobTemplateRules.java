package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Defines the mutable template fields of a suspended Job: scheduling directives (KEP-2926) and
 * container resources (KEP-5440).
 */
final class SuspendedJobTemplateRules {

    private SuspendedJobTemplateRules() {}

    /**
     * Returns whether the old Job is suspended with no active Pods, and the update changes only
     * mutable template fields.
     */
    static boolean allowsChange(ObjectNode job, ObjectNode old) {
        return isIdle(old) && SemanticEquality.isEqual(immutableFields(job), immutableFields(old));
    }

    /**
     * Returns whether the Job is suspended and has no active Pods. A Job that has started must also
     * have the Suspended condition.
     */
    private static boolean isIdle(ObjectNode job) {
        boolean seen =
                Json.objectsAt(job, "status", "conditions").stream()
                        .anyMatch(condition ->
                                Json.text(condition, "type").equals("Suspended")
                                        && Json.text(condition, "status").equals("True"));
        return Json.at(job, "spec", "suspend").asBoolean(false)
                && (seen || Json.text(job, "status", "startTime").isEmpty())
                && Json.at(job, "status", "active").asLong(0) == 0;
    }

    private static ObjectNode immutableFields(ObjectNode job) {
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
