package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

/**
 * What a Pod asks for as a whole: the sum of its containers, or more where an init container needs
 * more beside the sidecars that run by then (KEP-753). Amounts of the Pod itself take the place of
 * that sum (KEP-2837).
 */
public final class PodAmounts {

    private PodAmounts() {}

    /**
     * Without the Pod's overhead.
     *
     * @param list {@code requests} or {@code limits}
     */
    public static Amounts of(ObjectNode pod, String list) {
        Amounts sum = Amounts.NONE;
        for (ObjectNode container : Json.objectsAt(pod, "spec", "containers")) {
            sum = sum.plus(ofContainer(container, list));
        }
        Amounts sidecars = Amounts.NONE;
        Amounts most = Amounts.NONE;
        for (ObjectNode container : Json.objectsAt(pod, "spec", "initContainers")) {
            Amounts own = ofContainer(container, list);
            if (Json.text(container, "restartPolicy").equals("Always")) {
                sidecars = sidecars.plus(own);
                most = most.max(sidecars);
            } else {
                most = most.max(own.plus(sidecars));
            }
        }
        Amounts whole = Amounts.of(Json.at(pod, "spec", "resources", list));
        return sum.plus(sidecars).max(most).with(whole);
    }

    /**
     * With the Pod's overhead, which raises limits only where there are some.
     *
     * @param list {@code requests} or {@code limits}
     */
    static Amounts withOverhead(ObjectNode pod, String list) {
        Amounts own = of(pod, list);
        Amounts overhead = Amounts.of(Json.at(pod, "spec", "overhead"));
        return list.equals("limits")
                ? own.plus(overhead.only(own.withoutZeros().names()::contains))
                : own.plus(overhead);
    }

    /**
     * @param list {@code requests} or {@code limits}
     */
    public static Amounts ofContainer(ObjectNode container, String list) {
        return Amounts.of(Json.at(container, "resources", list));
    }
}
