package dev.kaptan.testcluster.report;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Renders a namespace as text: one line per object with its unhealthy conditions, then the Events
 * in time order.
 */
public final class ClusterReport {
    /** The condition types that are healthy when false. */
    private static final Set<String> BAD_WHEN_TRUE =
            Set.of("ReplicaFailure", "Failed", "FailureTarget", "Degraded", "Stalled", "Suspended");

    private static final int MAX_MESSAGE_LENGTH = 200;

    private ClusterReport() {}

    /** Returns the multi-line report for these objects. */
    public static String of(List<ObjectNode> objects) {
        var lines = new ArrayList<String>();
        for (var object : objects) {
            if (!isEvent(object) && !isDefaultServiceAccount(object)) {
                lines.add("  " + name(object) + state(object));
            }
        }
        if (lines.isEmpty()) {
            lines.add("  no objects");
        }
        var events =
                objects.stream()
                        .filter(ClusterReport::isEvent)
                        .sorted(Comparator.comparing(event -> text(event, "lastTimestamp")))
                        .toList();
        lines.add(events.isEmpty() ? "no events" : "events:");
        events.forEach(event -> lines.add("  " + line(event)));
        return String.join("\n", lines);
    }

    private static boolean isEvent(ObjectNode object) {
        return text(object, "kind").equals("Event");
    }

    private static boolean isDefaultServiceAccount(ObjectNode object) {
        return text(object, "kind").equals("ServiceAccount")
                && text(object.path("metadata"), "name").equals("default");
    }

    private static String name(ObjectNode object) {
        return text(object, "kind") + " " + text(object.path("metadata"), "name");
    }

    private static String state(ObjectNode object) {
        var state = new StringBuilder();
        if (object.path("metadata").has("deletionTimestamp")) {
            state.append(", being deleted");
        }
        var phase = text(object.path("status"), "phase");
        if (!phase.isEmpty()) {
            state.append(", ").append(phase);
        }
        for (var condition : object.path("status").path("conditions")) {
            if (isUnhealthy(condition)) {
                state.append(", ").append(reason(condition));
            }
        }
        return state.toString();
    }

    private static boolean isUnhealthy(JsonNode condition) {
        boolean holds = text(condition, "status").equals("True");
        return holds == BAD_WHEN_TRUE.contains(text(condition, "type"));
    }

    private static String reason(JsonNode condition) {
        var reason = text(condition, "type") + "=" + text(condition, "status");
        var why = (text(condition, "reason") + ": " + text(condition, "message")).strip();
        return why.equals(":") ? reason : reason + " (" + shortened(why) + ")";
    }

    private static String line(ObjectNode event) {
        var about = event.path("involvedObject");
        int count = event.path("count").asInt(1);
        return "%s %s %s %s %s: %s%s"
                .formatted(
                        text(event, "lastTimestamp"),
                        text(event, "type"),
                        text(event, "reason"),
                        text(about, "kind"),
                        text(about, "name"),
                        shortened(text(event, "message")),
                        count > 1 ? " (" + count + " times)" : "");
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).asString("");
    }

    private static String shortened(String text) {
        return text.length() <= MAX_MESSAGE_LENGTH
                ? text
                : text.substring(0, MAX_MESSAGE_LENGTH) + "…";
    }
}
