package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;

/** ResourceClaims and the devices that they may get at most, by DeviceClass. */
record ResourceClaimQuotaEvaluator() implements QuotaEvaluator {

    private static final String CLAIMS = "count/resourceclaims.resource.k8s.io";
    private static final String OF_CLASS = ".deviceclass.resource.k8s.io/devices";

    /** Upstream's AllocationResultsMaxSize: a claim for all devices gets no more. */
    private static final long MOST = 32;

    @Override
    public boolean measures(String amount) {
        return amount.equals(CLAIMS) || amount.endsWith(OF_CLASS);
    }

    @Override
    public ResourceAmounts usage(ObjectNode claim, Instant now) {
        ResourceAmounts usage = ResourceAmounts.one(CLAIMS);
        for (ObjectNode request : Json.objectsAt(claim, "spec", "devices", "requests")) {
            List<ObjectNode> alternatives = Json.objectsAt(request, "firstAvailable");
            ResourceAmounts devices = ResourceAmounts.NONE;
            for (ObjectNode alternative : alternatives) {
                devices = devices.max(devices(alternative));
            }
            usage = usage.plus(alternatives.isEmpty() ? devices(request.path("exactly")) : devices);
        }
        return usage;
    }

    private static ResourceAmounts devices(JsonNode request) {
        String name = request.path("deviceClassName").asString("");
        boolean all = request.path("allocationMode").asString("").equals("All");
        return name.isEmpty()
                ? ResourceAmounts.NONE
                : ResourceAmounts.each(
                        Quantity.of(all ? MOST : request.path("count").asLong(0)), name + OF_CLASS);
    }

    /** The spec of a claim never changes. */
    @Override
    public boolean changes(ObjectNode claim, ObjectNode old) {
        return false;
    }
}
