package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Applies the Pod spec defaults that depend on other fields. All methods modify their argument. */
public final class PodDefaults {
    private static final String PATH_COMPONENT = "[a-z0-9]++(?:(?:[._]|__|-++)[a-z0-9]++)*+";
    private static final Pattern LATEST_IMAGE =
            Pattern.compile(
                    "(?<name>(?:(?:[a-zA-Z0-9][-.a-zA-Z0-9]*+|\\[[0-9a-fA-F:]++])(?::[0-9]++)?/)?%s(?:/%s)*+)(?::latest(?:@[\\w+.-]++:[0-9a-f]{32,}+)?)?"
                            .formatted(PATH_COMPONENT, PATH_COMPONENT));
    private static final int MAX_IMAGE_NAME_LENGTH = 255;
    private static final int MAX_IMAGE_LENGTH = 512;

    private static final List<String> CONTAINER_LISTS =
            List.of("initContainers", "containers", "ephemeralContainers");

    private PodDefaults() {}

    /** Applies the defaults shared by Pods and Pod templates. */
    public static void applyToTemplate(ObjectNode spec) {
        applyShared(spec);
        dropEmptyOverhead(spec);
    }

    static void dropEmptyOverhead(JsonNode spec) {
        if (spec instanceof ObjectNode object && spec.path("overhead").isEmpty()) {
            object.remove("overhead");
        }
    }

    private static void applyShared(ObjectNode spec) {
        for (String list : CONTAINER_LISTS) {
            Json.objectsAt(spec, list)
                    .forEach(container -> defaultPullPolicy(container, "image", "imagePullPolicy"));
        }
        for (ObjectNode volume : Json.objectsAt(spec, "volumes")) {
            if (volume.size() == 1 && volume.has("name")) {
                volume.putObject("emptyDir");
            } else if (volume.get("image") instanceof ObjectNode image) {
                defaultPullPolicy(image, "reference", "pullPolicy");
            }
        }
        syncServiceAccountFields(spec);
    }

    /** Applies the template defaults and those that are specific to Pods. */
    static void applyToPod(ObjectNode spec) {
        applyShared(spec);
        if (!spec.has("enableServiceLinks")) {
            spec.put("enableServiceLinks", true);
        }
        boolean hostNetwork = spec.path("hostNetwork").asBoolean(false);
        for (String list : List.of("initContainers", "containers")) {
            for (ObjectNode container : Json.objectsAt(spec, list)) {
                requestsFromLimits(container);
                if (hostNetwork) {
                    Json.objectsAt(container, "ports").forEach(PodDefaults::defaultHostPort);
                }
            }
        }
    }

    private static void defaultPullPolicy(ObjectNode owner, String imageField, String policyField) {
        if (!owner.has(policyField)) {
            owner.put(
                    policyField,
                    isLatest(Json.text(owner, imageField)) ? "Always" : "IfNotPresent");
        }
    }

    /**
     * Returns whether an image reference is well-formed, and has the tag {@code latest} or neither
     * a tag nor a digest.
     */
    private static boolean isLatest(String image) {
        var reference = LATEST_IMAGE.matcher(image);
        if (image.length() > MAX_IMAGE_LENGTH
                || image.matches("[0-9a-f]{64}")
                || !reference.matches()) {
            return false;
        }
        String name = reference.group("name");
        return (name.contains("/") ? name : "library/" + name).length() <= MAX_IMAGE_NAME_LENGTH;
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
