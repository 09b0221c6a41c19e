package dev.kaptan.differential.generated;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.release.KubernetesRelease;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * An object whose fields the generated cases vary. {@code examples/README.md} describes the format.
 */
public record Example(String name, ObjectNode declaration) {
    private static final Path DIRECTORY = Path.of("examples");

    /** Returns all examples, ordered by file name. */
    public static List<Example> all() throws IOException {
        var examples = new ArrayList<Example>();
        try (var files = Files.list(DIRECTORY)) {
            for (var file :
                    files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList()) {
                Yaml.parse(Files.readAllBytes(file))
                        .forEachEntry(
                                (name, body) -> examples.add(new Example(name, (ObjectNode) body)));
            }
        }
        return examples;
    }

    /** Returns the examples that are tried in a release. */
    public static List<Example> servedBy(KubernetesRelease release) throws IOException {
        return all().stream().filter(example -> release.isAtLeast(example.since())).toList();
    }

    private KubernetesRelease since() {
        return declaration.has("since")
                ? KubernetesRelease.parse(declaration.get("since").asString())
                : KubernetesRelease.ALL.getFirst();
    }

    public String kind() {
        return name.substring(0, name.indexOf('/'));
    }

    String apiVersion() {
        return declaration.path("apiVersion").asString("v1");
    }

    /** Returns the name of the object, unless it declares one, and of its namespace. */
    String id() {
        return name.toLowerCase(Locale.ROOT).replace('/', '-');
    }

    String recordingName() {
        return "generated/" + id();
    }

    /** Returns the object to create. */
    public ObjectNode object() {
        var object = Json.object().put("apiVersion", apiVersion()).put("kind", kind());
        object.setAll((ObjectNode) declaration.required("object").deepCopy());
        object.withObject("metadata").putIfAbsent("name", object.stringNode(id()));
        return object;
    }

    /** Returns the status to write after the object was created, or a missing node. */
    JsonNode status() {
        return declaration.path("status");
    }

    /** Returns whether cases may edit the field, or one below it. */
    boolean covers(String pointer) {
        var only = Json.strings(declaration.path("only"));
        if (only.isEmpty()) {
            return !pointer.startsWith("/metadata/")
                    || pointer.matches(
                            "/metadata/(name|generateName|labels|annotations|finalizers)");
        }
        return only.stream()
                .anyMatch(prefix ->
                        (pointer + "/").startsWith(prefix + "/")
                                || prefix.startsWith(pointer + "/"));
    }

    /**
     * Returns whether the example is only created, because its kind is not stored or it is
     * incomplete.
     */
    public boolean isCreateOnly() {
        return declaration.path("createOnly").asBoolean(false);
    }

    public String collectionPath() {
        var prefix = apiVersion().equals("v1") ? "/api/v1" : "/apis/" + apiVersion();
        if (declaration.has("path")) {
            return declaration.get("path").asString().replace("NAMESPACE", id());
        }
        var kind =
                Objects.requireNonNull(
                        BuiltInKinds.kinds().byApiVersion(apiVersion(), kind()), name);
        return prefix + (kind.namespaced() ? "/namespaces/" + id() : "") + "/" + kind.plural();
    }

    public String objectPath() {
        return collectionPath() + "/" + Json.text(object(), "metadata", "name");
    }
}
