package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

/** Marks the Table rows of completed Pods, which clients may hide or dim. */
public final class PodRowConditions {
    private PodRowConditions() {}

    /** Adds the condition {@code Completed} to the row if the Pod has succeeded or failed. */
    public static void addTo(ObjectNode row, ObjectNode pod) {
        String phase = Json.text(pod, "status", "phase");
        if (phase.equals("Succeeded") || phase.equals("Failed")) {
            row.putArray("conditions")
                    .addObject()
                    .put("type", "Completed")
                    .put("status", "True")
                    .put("reason", phase)
                    .put(
                            "message",
                            phase.equals("Failed")
                                    ? "The pod failed."
                                    : "The pod has completed successfully.");
        }
    }
}
