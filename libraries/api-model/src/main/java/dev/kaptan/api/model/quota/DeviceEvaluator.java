package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;

/** ResourceClaims and the devices that they may get at most, by DeviceClass. */
record DeviceEvaluator() implements Evaluator {

    private static final String CLAIMS = "count/resourceclaims.resource.k8s.io";
    private static final String OF_CLASS = ".deviceclass.resource.k8s.io/devices";

    /** Upstream's AllocationResultsMaxSize: a claim for all devices gets no more. */
    private static final long MOST = 32;

    @Override
    public boolean measures(String amount) {
        return amount.equals(CLAIMS) || amount.endsWith(OF_CLASS);
    }

    @Override
    public Amounts usage(ObjectNode claim, Instant now) {
        Amounts usage = Amounts.one(CLAIMS);
        for (ObjectNode request : Json.objectsAt(claim, "spec", "devices", "requests")) {
            List<ObjectNode> alternatives = Json.objectsAt(request, "firstAvailable");
            Amounts devices = Amounts.NONE;
            for (ObjectNode alternative : alternatives) {
                devices = devices.max(devices(alternative));
            }
            usage = usage.plus(alternatives.isEmpty() ? devices(request.path("exactly")) : devices);
        }
        return usage;
    }

    private static Amounts devices(JsonNode request) {
        String name = request.path("deviceClassName").asString("");
        boolean all = request.path("allocationMode").asString("").equals("All");
        return name.isEmpty()
                ? Amounts.NONE
                : Amounts.each(
                        Quantity.of(all ? MOST : request.path("count").asLong(0)), name + OF_CLASS);
    }

    /** The spec of a claim never changes. */
    @Override
    public boolean changes(ObjectNode claim, ObjectNode old) {
        return false;
    }
}
