package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Requests of devices, in claims and in their templates. */
final class DeviceRequestDefaults {

    private DeviceRequestDefaults() {}

    /** A request for a number of devices that names none is for one. Changes {@code claimSpec}. */
    static void applyDefaults(JsonNode claimSpec) {
        for (ObjectNode request : Json.objectsAt(claimSpec, "devices", "requests")) {
            if (request.get("exactly") instanceof ObjectNode exactly) {
                count(exactly);
            }
            Json.objectsAt(request, "firstAvailable").forEach(DeviceRequestDefaults::count);
        }
    }

    private static void count(ObjectNode request) {
        if (request.path("allocationMode").asString("").equals("ExactCount")
                && request.path("count").asLong(0) == 0) {
            request.put("count", 1);
        }
    }
}
