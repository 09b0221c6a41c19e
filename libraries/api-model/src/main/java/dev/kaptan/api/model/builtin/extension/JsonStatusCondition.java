package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/**
 * A status condition of a CRD, an APIService or a FlowSchema, with methods that read and write it
 * as JSON.
 */
public record JsonStatusCondition(String type, boolean active, String reason, String message) {

    public static final String NAMES_ACCEPTED = "NamesAccepted";
    public static final String ESTABLISHED = "Established";
    public static final String TERMINATING = "Terminating";
    public static final String NON_STRUCTURAL = "NonStructuralSchema";
    public static final String APPROVED = "KubernetesAPIApprovalPolicyConformant";

    /** Returns whether the object's condition of the given type has the status True. */
    public static boolean isTrue(ObjectNode crd, String type) {
        return Json.objectsAt(crd, "status", "conditions").stream()
                .filter(each -> each.path("type").asString("").equals(type))
                .anyMatch(each -> each.path("status").asString("").equals("True"));
    }

    /** Returns whether the object has exactly this condition. */
    public boolean isPresentIn(ObjectNode crd) {
        return Json.objectsAt(crd, "status", "conditions").stream().anyMatch(this::equals);
    }

    private boolean equals(ObjectNode json) {
        return json.path("type").asString("").equals(type)
                && json.path("status").asString("").equals(status())
                && json.path("reason").asString("").equals(reason)
                && json.path("message").asString("").equals(message);
    }

    private String status() {
        return active ? "True" : "False";
    }

    /**
     * Sets the condition on an object. The last transition time changes only if the status changes.
     */
    public void setOn(ObjectNode crd, Instant now) {
        ObjectNode json =
                Json.objectsAt(crd, "status", "conditions").stream()
                        .filter(each -> each.path("type").asString("").equals(type))
                        .findFirst()
                        .orElseGet(() -> appendCondition(crd));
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

    private static ObjectNode appendCondition(ObjectNode crd) {
        ObjectNode status = Json.ensureObject(crd, "status");
        return (status.get("conditions") instanceof ArrayNode conditions
                        ? conditions
                        : status.putArray("conditions"))
                .addObject();
    }

    /** Removes the condition of the given type from an object. */
    public static void remove(ObjectNode crd, String type) {
        if (Json.at(crd, "status", "conditions") instanceof ArrayNode conditions) {
            conditions.removeIf(each -> each.path("type").asString("").equals(type));
        }
    }
}
