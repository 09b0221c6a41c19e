package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;

/**
 * Computes the quota usage of ResourceClaims: their count and the maximum number of devices per
 * DeviceClass.
 */
record ResourceClaimQuotaEvaluator(ExtendedResourceUsage extended) implements QuotaEvaluator {

    private static final String CLAIMS = "count/resourceclaims.resource.k8s.io";
    private static final String DEVICE_CLASS_SUFFIX = ".deviceclass.resource.k8s.io/devices";

    /**
     * The device count charged for {@code allocationMode: All} (upstream's
     * AllocationResultsMaxSize).
     */
    private static final long MAX_DEVICES = 32;

    @Override
    public boolean matchesResource(String amount) {
        return amount.equals(CLAIMS)
                || amount.endsWith(DEVICE_CLASS_SUFFIX)
                || extended.matchesResource(amount);
    }

    @Override
    public ResourceAmounts usage(ObjectNode claim, Instant now) {
        ResourceAmounts byClass = ResourceAmounts.NONE;
        for (ObjectNode request : Json.objectsAt(claim, "spec", "devices", "requests")) {
            List<ObjectNode> alternatives = Json.objectsAt(request, "firstAvailable");
            ResourceAmounts devices = ResourceAmounts.NONE;
            for (ObjectNode alternative : alternatives) {
                devices = devices.max(devices(alternative));
            }
            byClass =
                    byClass.plus(
                            alternatives.isEmpty() ? devices(request.path("exactly")) : devices);
        }
        ResourceAmounts usage = ResourceAmounts.one(CLAIMS).plus(extended.of(claim, byClass, now));
        for (var each : byClass.values().entrySet()) {
            usage =
                    usage.plus(
                            ResourceAmounts.each(
                                    each.getValue(), each.getKey() + DEVICE_CLASS_SUFFIX));
        }
        return usage;
    }

    private static ResourceAmounts devices(JsonNode request) {
        String name = request.path("deviceClassName").asString("");
        boolean all = request.path("allocationMode").asString("").equals("All");
        return name.isEmpty()
                ? ResourceAmounts.NONE
                : ResourceAmounts.each(
                        Quantity.of(all ? MAX_DEVICES : request.path("count").asLong(0)), name);
    }

    /** Returns false, because a claim's spec is immutable. */
    @Override
    public boolean mayChangeUsage(ObjectNode claim, ObjectNode old) {
        return false;
    }
}
