package dev.kaptan.api.model.builtin.event;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.StorageConversion;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Converts between {@code events.k8s.io} and core Events, which hold the same data under different
 * field names.
 */
record EventConversion() implements StorageConversion {
    /** Core Events have these fields even if they are empty. */
    private static final List<String> REPORTER_FIELDS =
            List.of("reportingController", "reportingInstance");

    private static final Map<String, String> EVENTS_TO_CORE =
            Map.of(
                    "regarding", "involvedObject",
                    "note", "message",
                    "reportingController", "reportingComponent",
                    "deprecatedSource", "source",
                    "deprecatedFirstTimestamp", "firstTimestamp",
                    "deprecatedLastTimestamp", "lastTimestamp",
                    "deprecatedCount", "count");

    private static final Map<String, String> CORE_TO_EVENTS =
            EVENTS_TO_CORE.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getValue, Map.Entry::getKey));

    @Override
    public String group() {
        return "";
    }

    @Override
    public String version() {
        return "v1";
    }

    @Override
    public ObjectNode fromStored(ObjectNode stored) {
        ObjectNode event = renamed(stored, CORE_TO_EVENTS, "events.k8s.io/v1");
        REPORTER_FIELDS.stream()
                .filter(field -> Json.text(event, field).isEmpty())
                .forEach(event::remove);
        return event;
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        ObjectNode event = renamed(served, EVENTS_TO_CORE, "v1");
        REPORTER_FIELDS.forEach(field ->
                event.putIfAbsent(EVENTS_TO_CORE.getOrDefault(field, field), event.stringNode("")));
        return event;
    }

    private static ObjectNode renamed(
            ObjectNode event, Map<String, String> names, String apiVersion) {
        ObjectNode other = Json.object();
        for (Map.Entry<String, JsonNode> field : event.properties()) {
            other.set(
                    names.getOrDefault(field.getKey(), field.getKey()),
                    field.getValue().deepCopy());
        }
        return other.put("apiVersion", apiVersion);
    }
}
