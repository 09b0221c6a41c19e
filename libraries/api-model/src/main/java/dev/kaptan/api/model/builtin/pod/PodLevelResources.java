package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quota.EffectivePodResources;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.api.model.validation.ResourceNames;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies the defaults of a Pod's own {@code resources} (KEP-2837). */
final class PodLevelResources {
    private PodLevelResources() {}

    static boolean isSupported(String name) {
        return name.equals("cpu") || name.equals("memory") || ResourceNames.isHugePages(name);
    }

    static boolean isUsed(JsonNode spec) {
        return !Json.at(spec, "resources", "requests").isEmpty()
                || !Json.at(spec, "resources", "limits").isEmpty();
    }

    /**
     * Huge page limits default to the containers' sum. If there are limits, requests default to the
     * containers' sum, and otherwise to the limits.
     */
    static void applyDefaults(ObjectNode spec) {
        if (!isUsed(spec)) {
            return;
        }
        ObjectNode limits = Json.ensureObject(spec, "resources", "limits");
        ObjectNode requests = Json.ensureObject(spec, "resources", "requests");
        addAbsent(
                limits,
                EffectivePodResources.ofContainers(spec, "limits")
                        .filter(name -> ResourceNames.isHugePages(name) && !requests.has(name)));
        if (!limits.isEmpty()) {
            addAbsent(
                    requests,
                    EffectivePodResources.ofContainers(spec, "requests")
                            .filter(ResourceNames::isOvercommittable));
            addAbsent(requests, ResourceAmounts.of(limits));
        }
        Json.ensureObject(spec, "resources").removeIf(list -> list.isObject() && list.isEmpty());
    }

    private static void addAbsent(ObjectNode list, ResourceAmounts amounts) {
        amounts.filter(PodLevelResources::isSupported).toJson().forEachEntry(list::putIfAbsent);
    }
}
