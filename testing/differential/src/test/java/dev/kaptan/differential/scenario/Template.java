package dev.kaptan.differential.scenario;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.patch.MergePatch;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;

/** An object of {@code scenarios/shared/templates.yaml}, and where its kind is served. */
record Template(
        String apiVersion, String kind, String plural, boolean namespaced, JsonNode object) {
    private static final JsonNode FILE =
            Scenario.readYaml(Path.of("scenarios/shared/templates.yaml"));

    static Template named(String name) {
        var entry = FILE.required("objects").required(name);
        if (entry.has("like")) {
            var base = named(Json.text(entry, "like"));
            return new Template(
                    base.apiVersion,
                    base.kind,
                    base.plural,
                    base.namespaced,
                    MergePatch.apply(base.object, entry.required("object")));
        }
        var type = entry.required("type").asString().split(" ");
        return new Template(
                type[0],
                type[1],
                type[2],
                !entry.path("clusterScoped").asBoolean(false),
                entry.has("object") ? entry.get("object") : Json.object());
    }

    /** Returns the status patch that a verb such as {@code ready} stands for. */
    static JsonNode status(String verb) {
        return FILE.required("statuses").required(verb);
    }

    /** Returns the path of the collection, in which {@code $ns} is yet to be replaced. */
    String path() {
        return (apiVersion.contains("/") ? "/apis/" : "/api/")
                + apiVersion
                + (namespaced ? "/namespaces/$ns/" : "/")
                + plural;
    }

    /** Returns the path that lists the objects of one scenario. */
    String listPath() {
        return namespaced ? path() : path() + "?labelSelector=scenario%3D$ns";
    }

    /** Returns a new object, with a merge patch applied to it. */
    JsonNode instantiate(JsonNode patch) {
        var created = (ObjectNode) MergePatch.apply(object, patch).deepCopy();
        created.put("apiVersion", apiVersion).put("kind", kind);
        Json.ensureObject(created, "metadata").put("name", "$name");
        if (!namespaced) {
            Json.ensureObject(created, "metadata", "labels").put("scenario", "$ns");
        }
        return created;
    }
}
