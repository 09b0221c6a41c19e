package dev.kaptan.differential.scenario;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the objects, tables and Events of one scenario from one server, in comparable form. */
final class ClusterView {
    /** The table columns that show how much time has passed. */
    private static final Set<String> CLOCK_COLUMNS = Set.of("Age", "Duration", "Last Schedule");

    /** The messages of writes that lost a race, and are retried. */
    private static final Pattern LOST_RACE =
            Pattern.compile(
                    "the object has been modified|already exists|cache is out of"
                            + " date|CIDRAssignmentFailed|; repairing");

    private static final Pattern NODE_COUNTS =
            Pattern.compile("0/\\d+ nodes are available:(\\\\.|[^\"])*");

    private final ApiClient client;
    private final Scenario scenario;
    private final String namespace;
    private final NameMask mask;

    /** An object under its real name, and as it is compared. */
    record Listed(String name, ObjectNode canonical) {}

    ClusterView(ApiClient client, Scenario scenario, String namespace) {
        this.client = client;
        this.scenario = scenario;
        this.namespace = namespace;
        mask = new NameMask(namespace);
    }

    /** Returns the objects in an order that is the same on both servers. */
    List<Listed> list(Template template) {
        return items(template.listPath()).stream()
                .map(item ->
                        new Listed(
                                Json.text(item, "metadata", "name"),
                                canonical(template.kind(), item)))
                .sorted(Comparator.comparing(Listed::canonical, CanonicalForm.ORDER))
                .toList();
    }

    ObjectNode canonical(String kind, JsonNode object) {
        return CanonicalForm.of(kind, (ObjectNode) Json.parse(masked(object.toString())));
    }

    String masked(String text) {
        return mask.apply(
                scenario.countsNodes() ? text : NODE_COUNTS.matcher(text).replaceAll("<no node>"));
    }

    /** Returns the items of a list; none if the kind is not served yet. */
    private List<ObjectNode> items(String path) {
        var response = client.send(Request.get(path.replace("$ns", namespace)));
        return response.code() == 404 ? List.of() : Json.objectsAt(response.orThrow(), "items");
    }

    ObjectNode read(boolean withTables) {
        var state = Json.object();
        for (var template : scenario.observed()) {
            var listed = list(template);
            for (var each : listed) {
                var key = template.kind() + " " + Json.text(each.canonical(), "metadata", "name");
                state.withArrayProperty(key).add(each.canonical());
            }
            if (withTables && !listed.isEmpty()) {
                state.set("table " + template.kind(), table(template));
            }
        }
        events().forEach(event -> state.put(describe(event), source(event)));
        return state;
    }

    private JsonNode table(Template template) {
        var table =
                client.send(Request.get(template.listPath().replace("$ns", namespace)).asTable())
                        .body();
        var columns = Json.objectsAt(table, "columnDefinitions");
        var rows = Json.array();
        for (var row : table.path("rows")) {
            var cells = rows.addObject();
            for (int i = 0; i < columns.size(); i++) {
                var column = Json.text(columns.get(i), "name");
                if (!CLOCK_COLUMNS.contains(column)) {
                    cells.set(
                            column,
                            CanonicalForm.cell(
                                    template.kind(), mask.apply(row.path("cells").path(i))));
                }
            }
        }
        CanonicalForm.sort(rows);
        return rows;
    }

    private List<ObjectNode> events() {
        var events = new ArrayList<>(items("/api/v1/namespaces/$ns/events"));
        for (var template : scenario.observed()) {
            if (!template.namespaced()) {
                items(
                                "/api/v1/namespaces/default/events?fieldSelector=involvedObject.kind%3D"
                                        + template.kind())
                        .stream()
                        .filter(event ->
                                Json.text(event, "involvedObject", "name").contains(namespace))
                        .forEach(events::add);
            }
        }
        events.removeIf(event -> LOST_RACE.matcher(Json.text(event, "message")).find());
        // Upstream reports this only if a periodic sync falls between creation and scheduling.
        events.removeIf(event -> Json.text(event, "reason").equals("WaitForPodScheduled"));
        var messages = events.stream().map(event -> Json.text(event, "message")).toList();
        events.removeIf(event -> missesOwnDeletion(Json.text(event, "message"), messages));
        return events;
    }

    /** With a stale cache, upstream's CronJob controller misses a Job that it has just deleted. */
    private static boolean missesOwnDeletion(String message, List<String> all) {
        var prefix = "Active job went missing: ";
        return message.startsWith(prefix)
                && all.contains("Deleted job " + message.substring(prefix.length()));
    }

    /** Leaves out counts and times: how often a controller syncs is not part of its behavior. */
    private String describe(JsonNode event) {
        // Each attempt has its own message. That of the last is compared in the Pod's condition.
        var message =
                Json.text(event, "reason").equals("FailedScheduling")
                        ? ""
                        : Json.text(event, "message");
        return masked(
                "event %s %s %s %s: %s"
                        .formatted(
                                Json.text(event, "involvedObject", "kind"),
                                Json.text(event, "involvedObject", "name"),
                                Json.text(event, "type"),
                                Json.text(event, "reason"),
                                message.replace("(combined from similar events): ", "")));
    }

    /** Upstream's scheduler writes Events of either API group, and only one has a source. */
    private static String source(JsonNode event) {
        var source = Json.text(event, "source", "component");
        return source.isEmpty() ? Json.text(event, "reportingComponent") : source;
    }
}
