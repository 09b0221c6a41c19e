package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Moves the fields that {@code resource.k8s.io/v1beta1} has in other places than {@code v1}: a
 * device's are below {@code basic}, and a request's are not below {@code exactly}. The methods
 * modify their argument.
 */
public final class ResourceV1beta1Conversion {

    private static final String CLASS_NAME = "deviceClassName";

    private ResourceV1beta1Conversion() {}

    public static void fromV1(ObjectNode object) {
        for (ObjectNode device : devices(object)) {
            device.set("basic", extractAllBut(device, "name"));
        }
        for (ObjectNode request : requests(object)) {
            inline(request, "exactly");
            request.putIfAbsent(CLASS_NAME, request.stringNode(""));
        }
    }

    public static void toV1(ObjectNode object) {
        devices(object).forEach(device -> inline(device, "basic"));
        for (ObjectNode request : requests(object)) {
            if (Json.text(request, CLASS_NAME).isEmpty()) {
                request.remove(CLASS_NAME);
            }
            ObjectNode exactly = extractAllBut(request, "name", "firstAvailable");
            if (!exactly.isEmpty()) {
                request.set("exactly", exactly);
            }
        }
    }

    private static List<ObjectNode> devices(ObjectNode object) {
        return Json.text(object, "kind").equals("ResourceSlice")
                ? Json.objectsAt(object, "spec", "devices")
                : List.of();
    }

    private static List<ObjectNode> requests(ObjectNode object) {
        JsonNode spec = object.path("spec");
        boolean template = Json.text(object, "kind").equals("ResourceClaimTemplate");
        return Json.objectsAt(template ? spec.path("spec") : spec, "devices", "requests");
    }

    private static void inline(ObjectNode owner, String field) {
        if (owner.remove(field) instanceof ObjectNode nested) {
            owner.setAll(nested);
        }
    }

    private static ObjectNode extractAllBut(ObjectNode owner, String... kept) {
        ObjectNode extracted = Json.object().setAll(owner).remove(List.of(kept));
        owner.retain(kept);
        return extracted;
    }
}
