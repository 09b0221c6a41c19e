package dev.kaptan.api.engine.admission.limitrange;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quota.EffectivePodResources;
import dev.kaptan.api.model.quota.ResourceAmounts;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Set;

/** Validates objects against the bounds of one LimitRange. */
record LimitRangeValidator(ObjectNode range) {

    /** Returns a Pod's distinct violations of the LimitRange, with upstream's messages. */
    Set<String> validatePod(ObjectNode pod) {
        var violations = new LinkedHashSet<String>();
        for (ObjectNode item : Json.objectsAt(range, "spec", "limits")) {
            switch (Json.text(item, "type")) {
                case "Container" -> containers(item, pod, violations);
                case "Pod" ->
                        new LimitRangeItemCheck(
                                        "Pod",
                                        EffectivePodResources.of(pod, "requests"),
                                        EffectivePodResources.of(pod, "limits"))
                                .check(item, violations);
                default -> {}
            }
        }
        return violations;
    }

    private static void containers(ObjectNode item, ObjectNode pod, Set<String> violations) {
        var containers = new ArrayList<>(Json.objectsAt(pod, "spec", "containers"));
        containers.addAll(Json.objectsAt(pod, "spec", "initContainers"));
        for (ObjectNode container : containers) {
            new LimitRangeItemCheck(
                            "Container",
                            EffectivePodResources.ofContainer(container, "requests"),
                            EffectivePodResources.ofContainer(container, "limits"))
                    .check(item, violations);
        }
    }

    /** Returns a claim's distinct violations of the LimitRange, with upstream's messages. */
    Set<String> validateClaim(ObjectNode claim) {
        ResourceAmounts requests =
                ResourceAmounts.of(Json.at(claim, "spec", "resources", "requests"));
        var violations = new LinkedHashSet<String>();
        for (ObjectNode item : Json.objectsAt(range, "spec", "limits")) {
            if (Json.text(item, "type").equals("PersistentVolumeClaim")) {
                new LimitRangeItemCheck("PersistentVolumeClaim", requests, ResourceAmounts.NONE)
                        .checkRequests(item, violations);
            }
        }
        return violations;
    }
}
