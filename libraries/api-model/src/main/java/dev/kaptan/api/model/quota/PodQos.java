package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.helpers.resource.QosClass;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.stream.Stream;

/** Computes the QoS class of a Pod in JSON form. */
public final class PodQos {
    private record JsonRequirements(JsonNode resources) implements QosClass.Requirements {
        @Override
        public BigDecimal request(String resource) {
            return Quantity.parse(resources.path("requests").path(resource).asString("0")).amount();
        }

        @Override
        public BigDecimal limit(String resource) {
            return Quantity.parse(resources.path("limits").path(resource).asString("0")).amount();
        }
    }

    private PodQos() {}

    public static QosClass of(ObjectNode pod) {
        JsonNode podLevel = Json.at(pod, "spec", "resources");
        boolean isUsed = !podLevel.path("requests").isEmpty() || !podLevel.path("limits").isEmpty();
        return QosClass.of(
                podLevel.isObject()
                                && QosClass.decidesAlone(
                                        isUsed, Json.text(pod, "status", "qosClass"))
                        ? new JsonRequirements(podLevel)
                        : null,
                Stream.of("containers", "initContainers")
                        .flatMap(list -> Json.objectsAt(pod, "spec", list).stream())
                        .<QosClass.Requirements>map(
                                each -> new JsonRequirements(each.path("resources")))
                        .toList());
    }
}
