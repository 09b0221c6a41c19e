package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.resource.PodResourceSum;

import tools.jackson.databind.node.ObjectNode;

/**
 * Computes a Pod's effective requests or limits: the sum over its containers or, if larger, an init
 * container plus the sidecars started before it (KEP-753). Pod-level resources override that result
 * (KEP-2837).
 */
public final class EffectivePodResources {

    private EffectivePodResources() {}

    /**
     * Returns the amounts without the Pod's overhead.
     *
     * @param list {@code requests} or {@code limits}
     */
    public static ResourceAmounts of(ObjectNode pod, String list) {
        var sum =
                new PodResourceSum<>(
                        ResourceAmounts.NONE, ResourceAmounts::plus, ResourceAmounts::max);
        for (ObjectNode container : Json.objectsAt(pod, "spec", "containers")) {
            sum.addContainer(ofContainer(container, list));
        }
        for (ObjectNode init : Json.objectsAt(pod, "spec", "initContainers")) {
            sum.addInitContainer(ofContainer(init, list), Json.text(init, "restartPolicy"));
        }
        ResourceAmounts whole = ResourceAmounts.of(Json.at(pod, "spec", "resources", list));
        return sum.total().with(whole);
    }

    /**
     * Returns the amounts including the Pod's overhead, which is added to a limit only if that
     * limit is set.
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
     * @param list {@code requests} or {@code limits}
     */
    public static ResourceAmounts ofContainer(ObjectNode container, String list) {
        return ResourceAmounts.of(Json.at(container, "resources", list));
    }
}
