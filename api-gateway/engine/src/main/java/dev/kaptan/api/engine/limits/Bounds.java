package dev.kaptan.api.engine.limits;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quota.Amounts;
import dev.kaptan.api.model.quota.PodAmounts;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Set;

/** The bounds of one LimitRange, and what it says to objects beyond them. */
record Bounds(ObjectNode range) {

    /** In upstream's words, each once. */
    Set<String> objectionsToPod(ObjectNode pod) {
        var objections = new LinkedHashSet<String>();
        for (ObjectNode item : Json.objectsAt(range, "spec", "limits")) {
            switch (Json.text(item, "type")) {
                case "Container" -> containers(item, pod, objections);
                case "Pod" ->
                        new Comparison(
                                        "Pod",
                                        PodAmounts.of(pod, "requests"),
                                        PodAmounts.of(pod, "limits"))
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
            new Comparison(
                            "Container",
                            PodAmounts.ofContainer(container, "requests"),
                            PodAmounts.ofContainer(container, "limits"))
                    .check(item, objections);
        }
    }

    /** In upstream's words, each once. */
    Set<String> objectionsToClaim(ObjectNode claim) {
        Amounts requests = Amounts.of(Json.at(claim, "spec", "resources", "requests"));
        var objections = new LinkedHashSet<String>();
        for (ObjectNode item : Json.objectsAt(range, "spec", "limits")) {
            if (Json.text(item, "type").equals("PersistentVolumeClaim")) {
                new Comparison("PersistentVolumeClaim", requests, Amounts.NONE)
                        .checkRequests(item, objections);
            }
        }
        return objections;
    }
}
