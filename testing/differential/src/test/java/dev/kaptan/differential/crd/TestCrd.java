package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * A cluster-scoped custom resource with one version.
 *
 * @param kind a word whose plural ends in "s"
 */
record TestCrd(String kind) {

    static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    static final String DRY_RUN = "?dryRun=All";

    private static final String GROUP = "differential.example.com";

    static JsonNode yaml(String text) {
        return Yaml.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a YAML file beside this class. */
    static JsonNode resource(String name) {
        try (var file = TestCrd.class.getResourceAsStream(name)) {
            return Yaml.parse(file.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the schema of an object with these properties. */
    static ObjectNode objectOf(JsonNode properties) {
        return Json.object().put("type", "object").set("properties", properties);
    }

    private String plural() {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }

    /** Returns the CRD, whose objects have only a {@code spec} with this schema. */
    ObjectNode definition(JsonNode spec) {
        ObjectNode version = Json.object();
        version.putObject("schema")
                .set("openAPIV3Schema", objectOf(Json.object().set("spec", spec)));
        return definitionOfVersion(version);
    }

    ObjectNode definitionOfVersion(ObjectNode version) {
        ObjectNode crd =
                Json.object()
                        .put("apiVersion", "apiextensions.k8s.io/v1")
                        .put("kind", "CustomResourceDefinition");
        crd.putObject("metadata").put("name", plural() + "." + GROUP);
        ObjectNode spec = crd.putObject("spec").put("group", GROUP).put("scope", "Cluster");
        spec.putObject("names").put("kind", kind).put("plural", plural());
        spec.putArray("versions")
                .add(version.deepCopy().put("name", "v1").put("served", true).put("storage", true));
        return crd;
    }

    /** Creates or replaces the CRD, and waits until its objects are served. */
    void install(ApiClient server, ObjectNode definition) {
        apply(server, CRDS + "/" + plural() + "." + GROUP, definition);
        server.awaitSuccess(collection());
    }

    static void apply(ApiClient server, String path, JsonNode object) {
        server.send(Request.patch("apply", path + "?fieldManager=differential", object)).orThrow();
    }

    String collection() {
        return "/apis/" + GROUP + "/v1/" + plural();
    }

    String path(String name) {
        return collection() + "/" + name;
    }

    ObjectNode object(String name, JsonNode spec) {
        ObjectNode object = Json.object().put("apiVersion", GROUP + "/v1").put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object.set("spec", spec);
    }

    Request dryCreate(JsonNode spec) {
        return Request.post(collection() + DRY_RUN, object("new", spec));
    }
}
