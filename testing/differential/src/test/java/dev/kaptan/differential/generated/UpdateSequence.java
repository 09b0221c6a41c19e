package dev.kaptan.differential.generated;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Difference;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.JsonNodeException;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/** Creates an example on one server, and changes it step by step. No write is a dry run. */
final class UpdateSequence implements AutoCloseable {

    private static final String FINALIZER = "example.com/sequence";

    /** Values that each server chooses, so that only whether they changed can be compared. */
    private static final List<String> CHOSEN =
            List.of("resourceVersion", "clusterIP", "nodePort", "healthCheckNodePort");

    private final ApiClient server;
    private final Example example;
    private final String path;
    private ObjectNode manifest;
    private ObjectNode stored;

    /** Creates the object. An {@link ExampleSession} must have created its namespace. */
    UpdateSequence(ApiClient server, Example example) {
        this.server = server;
        this.example = example;
        path = example.objectPath();
        manifest = original();
        server.send(Request.post(example.collectionPath(), manifest)).orThrow();
        if (!example.status().isMissingNode()) {
            server.send(
                            Request.patch(
                                    "merge",
                                    path + "/status",
                                    Json.object().set("status", example.status())))
                    .orThrow();
        }
        stored = server.send(Request.get(path)).orThrow();
    }

    private ObjectNode original() {
        var object = example.object();
        object.withObject("metadata").withArrayProperty("finalizers").add(FINALIZER);
        return object;
    }

    /** Returns the error of a step, or the changes that it made to the stored object. */
    Observation run(UpdateStep step) {
        Response response;
        try {
            response = send(step);
        } catch (JsonNodeException e) {
            return Observation.of(
                    Json.object().put("code", "an earlier step removed the parent of the field"));
        }
        if (!response.isSuccess()) {
            return ExampleSession.observe(response);
        }
        var before = stored;
        var after = server.send(Request.get(path));
        if (!after.isSuccess()) {
            return ExampleSession.observe(after);
        }
        stored = after.orThrow();
        var changes =
                new TreeMap<>(
                        ExampleSession.observe(
                                        new Response(response.code(), response.warnings(), stored))
                                .changesFrom(Observation.of(Json.object().set("object", before))));
        for (var field : CHOSEN) {
            var old = before.findValues(field);
            changes.put(
                    "kept." + field,
                    stored.findValues(field).stream().map(old::indexOf).toList().toString());
        }
        changes.values().removeIf("[]"::equals);
        changes.replaceAll((leaf, value) -> value.equals(Difference.ABSENT) ? "<removed>" : value);
        return new Observation(changes);
    }

    private Response send(UpdateStep step) {
        var change = step.change();
        return switch (step.method()) {
            case EDIT -> {
                var target =
                        change.operation().equals(Case.UPDATE)
                                ? path
                                : path + "/" + change.operation();
                var current =
                        change.operation().equals("scale")
                                ? server.send(Request.get(target)).body()
                                : stored;
                yield server.send(Request.put(target, change.applyTo((ObjectNode) current)));
            }
            case REPLACE -> sendManifest(change, this::replace);
            case MERGE -> sendManifest(change, body -> Request.patch("merge", path, body));
            case STRATEGIC_MERGE ->
                    sendManifest(change, body -> Request.patch("strategic-merge", path, body));
            case APPLY ->
                    sendManifest(
                            change, body -> Request.patch("apply", path + "?fieldManager=a", body));
            case FORCE ->
                    sendManifest(
                            change,
                            body ->
                                    Request.patch(
                                            "apply", path + "?fieldManager=b&force=true", body));
            case DELETE -> server.send(Request.delete(path));
        };
    }

    private Request replace(ObjectNode body) {
        var versioned = body.deepCopy();
        JsonNode version = stored.at("/metadata/resourceVersion");
        versioned.withObject("metadata").set("resourceVersion", version);
        return Request.put(path, versioned);
    }

    private Response sendManifest(Case change, Function<ObjectNode, Request> request) {
        var edited = change.edits().isEmpty() ? original() : change.applyTo(manifest);
        var response = server.send(request.apply(edited));
        if (response.isSuccess()) {
            manifest = edited;
        }
        return response;
    }

    /** Removes the object. */
    @Override
    public void close() {
        server.send(
                Request.patch("merge", path, Json.parse("{\"metadata\": {\"finalizers\": null}}")));
        server.send(Request.delete(path + "?gracePeriodSeconds=0&propagationPolicy=Background"));
    }
}
