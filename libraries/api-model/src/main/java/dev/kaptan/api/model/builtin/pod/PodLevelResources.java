package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quota.EffectivePodResources;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.BiConsumer;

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
     * Applies the defaults that are part of decoding, until a release moves them past admission.
     */
    static void applyEarlyDefaults(ObjectNode spec) {
        withLists(
                spec,
                (requests, limits) -> {
                    defaultHugePages(spec, requests, limits);
                    if (!limits.isEmpty()) {
                        defaultRequests(spec, requests, limits);
                    }
                });
    }

    /** Applies the defaults to a Pod whose containers are final. */
    static void applyDefaults(ObjectNode spec) {
        withLists(
                spec,
                (requests, limits) -> {
                    defaultHugePages(spec, requests, limits);
                    defaultRequests(spec, requests, limits);
                    defaultLimits(spec, requests, limits);
                });
    }

    /** Keeps the resources in an update from a client that does not know them. */
    static void keepIfUnset(ObjectNode pod, ObjectNode old) {
        if (old.path("spec").has("resources")) {
            Json.ensureObject(pod, "spec")
                    .putIfAbsent("resources", old.at("/spec/resources").deepCopy());
        }
    }

    private static void withLists(ObjectNode spec, BiConsumer<ObjectNode, ObjectNode> change) {
        if (isUsed(spec)) {
            ObjectNode resources = Json.ensureObject(spec, "resources");
            change.accept(
                    Json.ensureObject(resources, "requests"),
                    Json.ensureObject(resources, "limits"));
            resources.removeIf(list -> list.isObject() && list.isEmpty());
        }
    }

    private static void defaultHugePages(ObjectNode spec, ObjectNode requests, ObjectNode limits) {
        addAbsent(
                limits,
                EffectivePodResources.ofContainers(spec, "limits")
                        .filter(name -> ResourceNames.isHugePages(name) && !requests.has(name)));
    }

    /** Requests default to the containers' sum, and otherwise to the limits. */
    private static void defaultRequests(ObjectNode spec, ObjectNode requests, ObjectNode limits) {
        addAbsent(
                requests,
                EffectivePodResources.ofContainers(spec, "requests")
                        .filter(ResourceNames::isOvercommittable));
        addAbsent(requests, ResourceAmounts.of(limits));
    }

    /** A requested resource that every container limits gets their sum, or at least the request. */
    private static void defaultLimits(ObjectNode spec, ObjectNode requests, ObjectNode limits) {
        List<Field> containers = Containers.of(Field.of(spec));
        addAbsent(
                limits,
                EffectivePodResources.ofContainers(spec, "limits")
                        .max(ResourceAmounts.of(requests))
                        .filter(name ->
                                requests.has(name)
                                        && containers.stream()
                                                .allMatch(each ->
                                                        each.get("resources", "limits")
                                                                .has(name))));
    }

    private static void addAbsent(ObjectNode list, ResourceAmounts amounts) {
        amounts.filter(PodLevelResources::isSupported).toJson().forEachEntry(list::putIfAbsent);
    }
}
