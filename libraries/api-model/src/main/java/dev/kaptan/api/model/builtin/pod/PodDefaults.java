package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** Applies the Pod spec defaults that depend on other fields. All methods modify their argument. */
public final class PodDefaults {

    private static final List<String> CONTAINER_LISTS =
            List.of("initContainers", "containers", "ephemeralContainers");

    private PodDefaults() {}

    /** Applies the defaults shared by Pods and Pod templates. */
    public static void applyToTemplate(ObjectNode spec) {
        for (String list : CONTAINER_LISTS) {
            Json.objectsAt(spec, list).forEach(PodDefaults::defaultImagePullPolicy);
        }
        for (ObjectNode volume : Json.objectsAt(spec, "volumes")) {
            if (volume.size() == 1 && volume.has("name")) {
                volume.putObject("emptyDir");
            }
        }
        syncServiceAccountFields(spec);
    }

    /** Applies the template defaults and those that are specific to Pods. */
    static void applyToPod(ObjectNode spec) {
        applyToTemplate(spec);
        if (!spec.has("enableServiceLinks")) {
            spec.put("enableServiceLinks", true);
        }
        boolean hostNetwork = spec.path("hostNetwork").asBoolean(false);
        for (String list : CONTAINER_LISTS) {
            for (ObjectNode container : Json.objectsAt(spec, list)) {
                requestsFromLimits(container);
                if (hostNetwork) {
                    Json.objectsAt(container, "ports").forEach(PodDefaults::defaultHostPort);
                }
            }
        }
    }

    private static void defaultImagePullPolicy(ObjectNode container) {
        if (!container.has("imagePullPolicy")) {
            boolean latest = tag(container.path("image").asString("")).equals("latest");
            container.put("imagePullPolicy", latest ? "Always" : "IfNotPresent");
        }
    }

    /** Returns an image's tag, or {@code latest} if it has neither a tag nor a digest. */
    private static String tag(String image) {
        int digest = image.indexOf('@');
        String name = digest < 0 ? image : image.substring(0, digest);
        int colon = name.indexOf(':', name.lastIndexOf('/') + 1);
        if (colon >= 0) {
            return name.substring(colon + 1);
        }
        return digest < 0 ? "latest" : "";
    }

    /** Keeps {@code serviceAccountName} and the deprecated {@code serviceAccount} equal. */
    private static void syncServiceAccountFields(ObjectNode spec) {
        String name = spec.path("serviceAccountName").asString("");
        String old = spec.path("serviceAccount").asString("");
        String desired = name.isEmpty() ? old : name;
        if (!desired.isEmpty()) {
            spec.put("serviceAccountName", desired).put("serviceAccount", desired);
        }
    }

    private static void requestsFromLimits(ObjectNode container) {
        JsonNode limits = Json.at(container, "resources", "limits");
        for (Map.Entry<String, JsonNode> limit : limits.properties()) {
            ObjectNode requests = Json.ensureObject(container, "resources", "requests");
            if (!requests.has(limit.getKey())) {
                requests.set(limit.getKey(), limit.getValue());
            }
        }
    }

    private static void defaultHostPort(ObjectNode port) {
        if (port.path("hostPort").asInt(0) == 0 && port.has("containerPort")) {
            port.set("hostPort", port.get("containerPort"));
        }
    }
}
