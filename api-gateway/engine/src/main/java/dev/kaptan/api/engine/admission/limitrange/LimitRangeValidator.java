package dev.kaptan.api.engine.admission.limitrange;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quota.EffectivePodResources;
import dev.kaptan.api.model.quota.ResourceAmounts;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Set;

/** The bounds of one LimitRange, and what it says to objects beyond them. */
record LimitRangeValidator(ObjectNode range) {

    /** In upstream's words, each once. */
    Set<String> objectionsToPod(ObjectNode pod) {
        var objections = new LinkedHashSet<String>();
        for (ObjectNode item : Json.objectsAt(range, "spec", "limits")) {
            switch (Json.text(item, "type")) {
                case "Container" -> containers(item, pod, objections);
                case "Pod" ->
                        new LimitRangeItemCheck(
                                        "Pod",
                                        EffectivePodResources.of(pod, "requests"),
                                        EffectivePodResources.of(pod, "limits"))
                                .check(item, objections);
                default -> {}
            }
        }
        return objections;
    }

    private static void containers(ObjectNode item, ObjectNode pod, Set<String> objections) {
        var containers = new ArrayList<>(Json.objectsAt(pod, "spec", "containers"));
        containers.addAll(Json.objectsAt(pod, "spec", "initContainers"));
        for (ObjectNode container : containers) {
            new LimitRangeItemCheck(
                            "Container",
                            EffectivePodResources.ofContainer(container, "requests"),
                            EffectivePodResources.ofContainer(container, "limits"))
                    .check(item, objections);
        }
    }

    /** In upstream's words, each once. */
    Set<String> objectionsToClaim(ObjectNode claim) {
        ResourceAmounts requests = ResourceAmounts.of(Json.at(claim, "spec", "resources", "requests"));
        var objections = new LinkedHashSet<String>();
        for (ObjectNode item : Json.objectsAt(range, "spec", "limits")) {
            if (Json.text(item, "type").equals("PersistentVolumeClaim")) {
                new LimitRangeItemCheck("PersistentVolumeClaim", requests, ResourceAmounts.NONE)
                        .checkRequests(item, objections);
            }
        }
        return objections;
    }
}
