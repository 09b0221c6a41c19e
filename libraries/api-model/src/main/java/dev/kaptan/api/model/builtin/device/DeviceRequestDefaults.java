package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies defaults to the device requests of ResourceClaims and ResourceClaimTemplates. */
final class DeviceRequestDefaults {

    private DeviceRequestDefaults() {}

    /** Defaults the count of {@code ExactCount} requests to one. Modifies {@code claimSpec}. */
    static void applyDefaults(JsonNode claimSpec) {
        for (ObjectNode request : Json.objectsAt(claimSpec, "devices", "requests")) {
            if (request.get("exactly") instanceof ObjectNode exactly) {
                defaultCount(exactly);
            }
            Json.objectsAt(request, "firstAvailable").forEach(DeviceRequestDefaults::defaultCount);
        }
    }

    private static void defaultCount(ObjectNode request) {
        if (request.path("allocationMode").asString("").equals("ExactCount")
                && request.path("count").asLong(0) == 0) {
            request.put("count", 1);
        }
    }
}
