package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * A Pod's <a href="https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/">quality of service
 * class</a>.
 */
public enum QosClass {
    GUARANTEED("Guaranteed"),
    BURSTABLE("Burstable"),
    BEST_EFFORT("BestEffort");

    private static final List<String> QOS_RESOURCES = List.of("cpu", "memory");

    private final String text;

    QosClass(String text) {
        this.text = text;
    }

    /** Returns the value used in {@code status.qosClass}. */
    public String text() {
        return text;
    }

    /** Returns the QoS class of a defaulted Pod. */
    public static QosClass of(ObjectNode pod) {
        var containers = new ArrayList<>(Json.objectsAt(pod, "spec", "containers"));
        containers.addAll(Json.objectsAt(pod, "spec", "initContainers"));
        boolean bestEffort =
                containers.stream()
                        .allMatch(each -> hasNone(each, "requests") && hasNone(each, "limits"));
        if (bestEffort) {
            return BEST_EFFORT;
        }
        return containers.stream().allMatch(QosClass::isGuaranteed) ? GUARANTEED : BURSTABLE;
    }

    private static boolean hasNone(ObjectNode container, String list) {
        JsonNode resources = Json.at(container, "resources", list);
        return QOS_RESOURCES.stream().allMatch(name -> amount(resources, name).signum() == 0);
    }

    private static boolean isGuaranteed(ObjectNode container) {
        JsonNode limits = Json.at(container, "resources", "limits");
        JsonNode requests = Json.at(container, "resources", "requests");
        return QOS_RESOURCES.stream()
                .allMatch(name ->
                        amount(limits, name).signum() > 0
                                && amount(limits, name).compareTo(amount(requests, name)) == 0);
    }

    private static Quantity amount(JsonNode resources, String name) {
        return Quantity.parse(resources.path(name).asString("0"));
    }
}
