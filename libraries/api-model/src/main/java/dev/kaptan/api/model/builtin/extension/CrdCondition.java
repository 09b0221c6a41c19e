package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/** A condition in the status of a CustomResourceDefinition. */
public record CrdCondition(String type, boolean holds, String reason, String message) {

    public static final String NAMES_ACCEPTED = "NamesAccepted";
    public static final String ESTABLISHED = "Established";
    public static final String TERMINATING = "Terminating";
    public static final String NON_STRUCTURAL = "NonStructuralSchema";
    public static final String APPROVED = "KubernetesAPIApprovalPolicyConformant";

    /** Whether the definition's condition of a type has the status True. */
    public static boolean isTrue(ObjectNode definition, String type) {
        return Json.objectsAt(definition, "status", "conditions").stream()
                .filter(each -> each.path("type").asString("").equals(type))
                .anyMatch(each -> each.path("status").asString("").equals("True"));
    }

    /** Whether the definition has this very condition. */
    public boolean isIn(ObjectNode definition) {
        return Json.objectsAt(definition, "status", "conditions").stream().anyMatch(this::equals);
    }

    private boolean equals(ObjectNode json) {
        return json.path("type").asString("").equals(type)
                && json.path("status").asString("").equals(status())
                && json.path("reason").asString("").equals(reason)
                && json.path("message").asString("").equals(message);
    }

    private String status() {
        return holds ? "True" : "False";
    }

    /**
     * Sets the condition in a definition. The time of the last transition changes with the status
     * only.
     */
    public void putInto(ObjectNode definition, Instant now) {
        ObjectNode json =
                Json.objectsAt(definition, "status", "conditions").stream()
                        .filter(each -> each.path("type").asString("").equals(type))
                        .findFirst()
                        .orElseGet(() -> added(definition));
        if (!json.path("status").asString("").equals(status())) {
            json.put(
                    "lastTransitionTime",
                    DateTimeFormatter.ISO_INSTANT.format(now.truncatedTo(ChronoUnit.SECONDS)));
        }
        json.put("message", message);
        json.put("reason", reason);
        json.put("status", status());
        json.put("type", type);
    }

    private static ObjectNode added(ObjectNode definition) {
        ObjectNode status = Json.ensureObject(definition, "status");
        return (status.get("conditions") instanceof ArrayNode conditions
                        ? conditions
                        : status.putArray("conditions"))
                .addObject();
    }

    /** Takes the condition of a type off a definition. */
    public static void remove(ObjectNode definition, String type) {
        if (Json.at(definition, "status", "conditions") instanceof ArrayNode conditions) {
            conditions.removeIf(each -> each.path("type").asString("").equals(type));
        }
    }
}
