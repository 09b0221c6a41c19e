package dev.kaptan.api.engine.admission.limitrange;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quota.ResourceAmounts;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** The default requests and limits that a LimitRange gives to containers. */
record ContainerDefaults(ResourceAmounts requests, ResourceAmounts limits) {

    private static final String ANNOTATION = "kubernetes.io/limit-ranger";

    static ContainerDefaults of(ObjectNode range) {
        ResourceAmounts requests = ResourceAmounts.NONE;
        ResourceAmounts limits = ResourceAmounts.NONE;
        for (ObjectNode item : Json.objectsAt(range, "spec", "limits")) {
            if (Json.text(item, "type").equals("Container")) {
                requests = requests.with(ResourceAmounts.of(item.path("defaultRequest")));
                limits = limits.with(ResourceAmounts.of(item.path("default")));
            }
        }
        return new ContainerDefaults(requests, limits);
    }

    /** Fills in missing requests and limits, and records them in a Pod annotation. */
    void addTo(ObjectNode pod) {
        var notes = new ArrayList<String>();
        Json.objectsAt(pod, "spec", "containers")
                .forEach(each -> addTo(each, "container " + Json.text(each, "name"), notes));
        Json.objectsAt(pod, "spec", "initContainers")
                .forEach(each -> addTo(each, "init container " + Json.text(each, "name"), notes));
        if (!notes.isEmpty()) {
            Json.ensureObject(pod, "metadata", "annotations")
                    .put(ANNOTATION, "LimitRanger plugin set: " + String.join("; ", notes));
        }
    }

    private void addTo(ObjectNode container, String name, List<String> notes) {
        List<String> requested = fill(container, "requests", requests);
        List<String> limited = fill(container, "limits", limits);
        if (!requested.isEmpty()) {
            notes.add(String.join(", ", requested) + " request for " + name);
        }
        if (!limited.isEmpty()) {
            notes.add(String.join(", ", limited) + " limit for " + name);
        }
    }

    private static List<String> fill(ObjectNode container, String list, ResourceAmounts defaults) {
        var filled = new ArrayList<String>();
        defaults.values()
                .forEach((resource, amount) -> {
                    if (!Json.at(container, "resources", list).has(resource)) {
                        Json.ensureObject(container, "resources", list)
                                .put(resource, amount.toString());
                        filled.add(resource);
                    }
                });
        return filled;
    }
}
