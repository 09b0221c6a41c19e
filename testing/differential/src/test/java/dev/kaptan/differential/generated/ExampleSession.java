package dev.kaptan.differential.generated;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * Runs the cases of one example on one server. Every case is a dry run, so none affects another.
 */
public final class ExampleSession {
    private static final String DRY_RUN = "?dryRun=All";

    private final ApiClient server;
    private final Example example;
    private final ObjectNode object;
    private final String collectionPath;
    private final String objectPath;
    private final Map<String, ObjectNode> stored = new HashMap<>();

    /**
     * Creates the example's namespace, with a ServiceAccount and the objects that the example
     * needs.
     */
    public ExampleSession(ApiClient server, Example example) {
        this.server = server;
        this.example = example;
        object = example.object();
        collectionPath = example.collectionPath();
        objectPath = example.objectPath();
        var namespace = "/api/v1/namespaces/" + example.id();
        if (collectionPath.contains("/namespaces/")) {
            create("/api/v1/namespaces", named(example.id()));
            create(namespace + "/serviceaccounts", named("default"));
        }
        example.declaration()
                .path("needs")
                .forEachEntry(
                        (path, needed) -> create(path.replace("NAMESPACE", example.id()), needed));
    }

    private static ObjectNode named(String name) {
        return Json.object().set("metadata", Json.object().put("name", name));
    }

    private ObjectNode create(String path, JsonNode body) {
        return server.send(Request.post(path, body)).orThrow();
    }

    /** Runs a case. All creates must come first, because the other operations store the example. */
    Response run(Case write) {
        return server.send(
                switch (write.operation()) {
                    case Case.CREATE ->
                            Request.post(collectionPath + DRY_RUN, write.applyTo(object));
                    case Case.UPDATE -> update(write, "");
                    case Case.TABLE ->
                            update(write, example.status().isMissingNode() ? "" : "/status")
                                    .asTable();
                    default -> update(write, "/" + write.operation());
                });
    }

    private Request update(Case write, String subresource) {
        if (stored.isEmpty()) {
            store();
        }
        var source = subresource.equals("/scale") ? subresource : "";
        var current =
                stored.computeIfAbsent(
                        source, path -> server.send(Request.get(objectPath + path)).orThrow());
        return Request.put(objectPath + subresource + DRY_RUN, write.applyTo(current));
    }

    /** Creates the example, with its status. */
    public void store() {
        var current = create(collectionPath, object);
        if (!example.status().isMissingNode()) {
            var patch = Json.object().set("status", example.status());
            current = server.send(Request.patch("merge", objectPath + "/status", patch)).orThrow();
        }
        stored.put("", current);
    }

    /**
     * Returns what is compared of a response. Generated names, tokens and ages differ between any
     * two servers.
     */
    static Observation observe(Response response) {
        var outcome = response.outcome().deepCopy();
        if (outcome.path("object") instanceof ObjectNode object) {
            if (object.path("status") instanceof ObjectNode status && status.has("token")) {
                status.put("token", "<token>");
            }
            removeCertificateId(object.path("spec"));
            removeCertificateId(object.at("/status/userInfo"));
            sortRules(object.at("/status/resourceRules"));
            sortRules(object.at("/status/nonResourceRules"));
            object.path("columnDefinitions")
                    .forEach(column -> ((ObjectNode) column).remove("description"));
            Json.objectsAt(object, "rows").forEach(ExampleSession::normalizeRow);
        }
        return Observation.of(outcome);
    }

    /** The recordings were made with a token, and a replay may use a client certificate. */
    private static void removeCertificateId(JsonNode user) {
        var extra = user.path("extra");
        var id = extra.path("authentication.kubernetes.io/credential-id").path(0);
        if (extra.size() == 1 && id.asString("").startsWith("X509SHA256=")) {
            ((ObjectNode) user).remove("extra");
        }
    }

    /** Upstream lists the rules of a SelfSubjectRulesReview in the random order of a Go map. */
    private static void sortRules(JsonNode rules) {
        if (rules instanceof ArrayNode list) {
            var sorted =
                    list.valueStream()
                            .sorted(Comparator.comparing(rule -> Observation.of(rule).toString()))
                            .toList();
            list.removeAll().addAll(sorted);
        }
    }

    private static void normalizeRow(ObjectNode row) {
        row.remove("object");
        var cells = row.withArray("cells");
        for (int i = 0; i < cells.size(); i++) {
            if (cells.get(i).isString()) {
                cells.set(
                        i,
                        cells.get(i)
                                .asString()
                                .replaceAll("(?<![\\w-])(\\d+[ydhms]){1,2}(?=$| ago)", "<age>")
                                .replaceAll(":3[012]\\d{3}/", ":<port>/"));
            }
        }
    }
}
