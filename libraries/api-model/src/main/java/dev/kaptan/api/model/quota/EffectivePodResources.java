package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.resource.PodResourceSum;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes a Pod's effective requests or limits: the sum over its containers, or the peak during
 * initialization if that is larger (KEP-753). Pod-level resources override the result (KEP-2837).
 */
public final class EffectivePodResources {

    private EffectivePodResources() {}

    /**
     * Returns a Pod's effective requests or limits, without its overhead.
     *
     * @param list {@code requests} or {@code limits}
     */
    public static ResourceAmounts of(ObjectNode pod, String list) {
        return ofContainers(pod.path("spec"), list)
                .with(ResourceAmounts.of(Json.at(pod, "spec", "resources", list)));
    }

    /** Like {@link #of}, but ignores Pod-level resources. */
    public static ResourceAmounts ofContainers(JsonNode spec, String list) {
        var sum =
                new PodResourceSum<>(
                        ResourceAmounts.NONE, ResourceAmounts::plus, ResourceAmounts::max);
        for (ObjectNode container : Json.objectsAt(spec, "containers")) {
            sum.addContainer(ofContainer(container, list));
        }
        for (ObjectNode init : Json.objectsAt(spec, "initContainers")) {
            sum.addInitContainer(ofContainer(init, list), Json.text(init, "restartPolicy"));
        }
        return sum.total();
    }

    /**
     * Returns a Pod's effective requests or limits plus its overhead. Overhead is not added to
     * unset limits.
     *
     * @param list {@code requests} or {@code limits}
     */
    static ResourceAmounts withOverhead(ObjectNode pod, String list) {
        ResourceAmounts own = of(pod, list);
        ResourceAmounts overhead = ResourceAmounts.of(Json.at(pod, "spec", "overhead"));
        return list.equals("limits")
                ? own.plus(overhead.filter(own.withoutZeros().names()::contains))
                : own.plus(overhead);
    }

    /**
     * Returns a container's requests or limits.
     *
     * @param list {@code requests} or {@code limits}
     */
    public static ResourceAmounts ofContainer(ObjectNode container, String list) {
        return ResourceAmounts.of(Json.at(container, "resources", list));
    }
}
