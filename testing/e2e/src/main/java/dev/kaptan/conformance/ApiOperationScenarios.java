package dev.kaptan.conformance;

import static dev.kaptan.conformance.ClusterFixture.await;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Conformance tests that run the API operations of one kind, from create to delete. {@code
 * operations.yaml} lists the kinds.
 */
final class ApiOperationScenarios {

    private final ClusterFixture cluster;
    private final JsonNode kind;
    private final String collection;
    private final String selector;

    private ApiOperationScenarios(ClusterFixture cluster, JsonNode kind) {
        this.cluster = cluster;
        this.kind = kind;
        this.collection = kind.path("path").asString().replace("{namespace}", cluster.namespace());
        this.selector = "?labelSelector=conformance%3D" + cluster.namespace();
    }

    static List<ConformanceScenario> scenarios() {
        try (InputStream file =
                ApiOperationScenarios.class.getResourceAsStream("operations.yaml")) {
            JsonNode kinds = new KubernetesSerialization().unmarshal(file, JsonNode.class);
            return JsonTrees.items(kinds).stream()
                    .map(kind ->
                            new ConformanceScenario(
                                    kind.path("test").asString(),
                                    cluster -> new ApiOperationScenarios(cluster, kind).run()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void run() throws InterruptedException {
        JsonNode resource = discovered();
        try {
            List<String> names = names();
            for (String name : names) {
                create(resource, name);
            }
            String revision = listed(names.size());
            String first = collection + "/" + names.getFirst();
            patched(first);
            replaced(first);
            if (kind.has("status")) {
                statusWritten(first);
            }
            cluster.delete(first).ok();
            await(first + " is gone", () -> cluster.get(first).code() == 404);
            cluster.delete(collection + selector).ok();
            await("the collection is empty", this::isEmpty);
            watched(revision, names);
        } finally {
            cluster.delete(collection + selector);
        }
    }

    private List<String> names() {
        return kind.has("names")
                ? JsonTrees.items(kind.path("names")).stream().map(JsonNode::asString).toList()
                : Stream.of("one", "two", "three").map(cluster::unique).toList();
    }

    /** Returns the resource's discovery entry. */
    private JsonNode discovered() {
        String version = collection.replaceFirst("/(namespaces/[^/]+/)?[^/]+$", "");
        String plural = collection.substring(collection.lastIndexOf('/') + 1);
        JsonNode resources = cluster.get(version).ok();
        JsonNode found =
                JsonTrees.items(resources.path("resources")).stream()
                        .filter(each -> each.path("name").asString().equals(plural))
                        .findFirst()
                        .orElseThrow(
                                () -> new AssertionError(version + " does not list " + plural));
        return ((ObjectNode) found.deepCopy())
                .put("apiVersion", resources.path("groupVersion").asString());
    }

    private void create(JsonNode resource, String name) {
        String text = kind.path("object").toString().replace("{namespace}", cluster.namespace());
        var object = (ObjectNode) JsonTrees.tree(text);
        object.set("apiVersion", resource.path("apiVersion"));
        object.set("kind", resource.path("kind"));
        object.putObject("metadata")
                .put("name", name)
                .putObject("labels")
                .put("conformance", cluster.namespace());
        JsonNode created = cluster.post(collection, object.toString()).ok();
        Expect.that(created.at("/metadata/uid").isString(), "a uid", created);
        Expect.same(
                created.at("/metadata/uid"),
                cluster.get(collection + "/" + name).ok().at("/metadata/uid"),
                "the uid of what was created");
    }

    /**
     * Checks that a cross-namespace list has {@code count} objects. Returns its resourceVersion.
     */
    private String listed(int count) {
        String everywhere = collection.replaceFirst("/namespaces/[^/]+/", "/");
        JsonNode all = cluster.get(everywhere + selector).ok();
        Expect.same(count, all.path("items").size(), "the number of objects in " + everywhere);
        JsonNode list = cluster.get(collection + selector).ok();
        Expect.same(count, list.path("items").size(), "the number of objects in " + collection);
        return list.at("/metadata/resourceVersion").asString();
    }

    private boolean isEmpty() {
        return cluster.get(collection + selector).ok().path("items").isEmpty();
    }

    private void patched(String path) {
        String change = "{\"metadata\": {\"annotations\": {\"patched\": \"true\"}}}";
        JsonNode response = cluster.patch(path, change).ok();
        Expect.same(
                "true", response.at("/metadata/annotations/patched").asString(), "the annotation");
    }

    private void replaced(String path) throws InterruptedException {
        JsonNode response =
                cluster.update(
                        path,
                        object ->
                                object.withObject("/metadata/annotations").put("updated", "true"));
        Expect.same(
                "true", response.at("/metadata/annotations/updated").asString(), "the annotation");
    }

    private void statusWritten(String path) {
        cluster.get(path + "/status").ok();
        ObjectNode change = JsonTrees.object().set("status", kind.path("status"));
        JsonNode response = cluster.patch(path + "/status", change.toString()).ok();
        Expect.that(JsonTrees.contains(response, change), "the status " + change, response);
    }

    /** Checks that a watch from an earlier resourceVersion delivers the events since then. */
    private void watched(String revision, List<String> names) {
        var events =
                cluster.get(
                                "%s%s&watch=true&timeoutSeconds=2&resourceVersion=%s"
                                        .formatted(collection, selector, revision))
                        .events();
        for (String name : names) {
            var last =
                    events.stream()
                            .filter(event ->
                                    event.at("/object/metadata/name").asString().equals(name))
                            .toList();
            Expect.that(!last.isEmpty(), "events of " + name, events.size() + " others");
            Expect.same("DELETED", last.getLast().path("type").asString(), "the last event");
        }
        Expect.same("MODIFIED", events.getFirst().path("type").asString(), "the first event");
    }
}
