package dev.kaptan.api.model.builtin;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.Function;

/**
 * Derives the OpenAPI definitions and protobuf messages of a beta version from those of {@code v1},
 * so the index holds none of them. Only {@code resource.k8s.io/v1beta1} differs in more than names.
 */
final class BetaSchemas {

    private static final String V1BETA1 = "resource.v1beta1.";

    /** Fields that are pointers in {@code v1}, but whose zero value means unset in v1beta1. */
    private static final List<String> PLAIN_SLICE_FIELDS = List.of("allNodes", "nodeName");

    /** A type in a beta version, such as {@code io.k8s.api.resource.v1beta1.Device}. */
    private final String name;

    private final String group;
    private final String version;
    private final String type;
    private final Function<String, ObjectNode> stable;

    /**
     * @param stable returns a new copy of a stable definition or message by its full name
     */
    BetaSchemas(String name, Function<String, ObjectNode> stable) {
        this.name = name;
        this.stable = stable;
        String[] segments = name.split("\\.", -1);
        group = String.join(".", List.of(segments).subList(0, segments.length - 2));
        version = segments[segments.length - 2];
        type = segments[segments.length - 1];
    }

    static boolean isBeta(String name) {
        return name.contains(".v1beta");
    }

    static String name(String stableName, String version) {
        return stableName.replace(".v1.", "." + version + ".");
    }

    ObjectNode definition() {
        ObjectNode definition = is("BasicDevice") ? renamed("Device") : renamed(type);
        Json.objectsAt(definition, "x-kubernetes-group-version-kind")
                .forEach(kind -> kind.put("version", version));
        if (is("BasicDevice")) {
            definition.remove(List.of("required", Schema.ZERO_VALUES));
            properties(definition).remove("name");
        } else if (is("Device")) {
            definition.remove(Schema.OMITTED_WHEN_EMPTY);
            properties(definition)
                    .retain("name")
                    .putObject("basic")
                    .put("$ref", "#/definitions/" + basicDevice())
                    .put("description", "The attributes and capacity of the device.");
        } else if (is("DeviceRequest")) {
            inlineExactRequest(definition);
        } else if (is("ResourceSliceSpec")) {
            PLAIN_SLICE_FIELDS.forEach(definition.withArray(Schema.OMITTED_WHEN_EMPTY)::add);
        }
        return definition;
    }

    private void inlineExactRequest(ObjectNode request) {
        ObjectNode exact = renamed("ExactDeviceRequest");
        // The default applies only to a request for a DeviceClass, which the strategy knows.
        Json.ensureObject(exact, "properties", "allocationMode").remove("default");
        properties(request).setAll(properties(exact)).remove("exactly");
        exact.path(Schema.OMITTED_WHEN_EMPTY)
                .forEach(request.withArray(Schema.OMITTED_WHEN_EMPTY)::add);
        Json.ensureObject(request, Schema.ZERO_VALUES).put("deviceClassName", "");
    }

    ObjectNode message() {
        if (is("BasicDevice")) {
            return numbered(renamed("Device"), 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 0, 14);
        }
        ObjectNode message = renamed(type);
        if (is("Device")) {
            message.retain("1")
                    .putObject("2")
                    .put("name", "basic")
                    .put("zero", true)
                    .put("type", "message")
                    .put("message", basicDevice());
        } else if (is("DeviceRequest")) {
            JsonNode alternatives = message.path("3");
            message.retain("1")
                    .setAll(numbered(renamed("ExactDeviceRequest"), 0, 1, 2, 3, 4, 5, 0, 6, 7, 8));
            message.set("7", alternatives);
        } else if (is("DeviceSubRequest")) {
            return numbered(message, 1, 2, 3, 4, 5, 0, 6, 7, 8);
        }
        return message;
    }

    /**
     * Renumbers the fields of a message.
     *
     * @param stableNumbers the number in {@code message} of the fields 1, 2 and so on; 0 for none
     */
    private static ObjectNode numbered(ObjectNode message, int... stableNumbers) {
        ObjectNode renumbered = Json.object();
        for (int i = 0; i < stableNumbers.length; i++) {
            if (stableNumbers[i] != 0) {
                renumbered.set(
                        String.valueOf(i + 1), message.required(String.valueOf(stableNumbers[i])));
            }
        }
        return renumbered;
    }

    /** Returns a stable type whose references within its group lead to the beta version. */
    private ObjectNode renamed(String stableType) {
        String json = stable.apply(group + ".v1." + stableType).toString();
        return (ObjectNode) Json.parse(json.replace(group + ".v1.", group + "." + version + "."));
    }

    private boolean is(String v1beta1Type) {
        return name.endsWith(V1BETA1 + v1beta1Type);
    }

    private String basicDevice() {
        return group + "." + version + ".BasicDevice";
    }

    private static ObjectNode properties(ObjectNode definition) {
        return Json.ensureObject(definition, "properties");
    }
}
