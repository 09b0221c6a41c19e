package dev.kaptan.observation.manifest;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.cluster.UserClient;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One object from a file.
 *
 * @param source the file, for messages
 */
public record Manifest(String source, ObjectNode object) {

    public String kind() {
        return Json.text(object, "kind");
    }

    public String name() {
        return Json.text(object, "metadata", "name");
    }

    /** Returns the namespace; empty if there is none. */
    public String namespace() {
        return Json.text(object, "metadata", "namespace");
    }

    public String group() {
        return Json.text(object, "apiVersion").replaceFirst("/?[^/]*$", "");
    }

    /** Returns a copy with a change. */
    public Manifest with(Consumer<ObjectNode> change) {
        var copy = object.deepCopy();
        change.accept(copy);
        return new Manifest(source, copy);
    }

    /** Returns a copy in a namespace; empty for none. */
    public Manifest inNamespace(String namespace) {
        return with(copy -> {
            var metadata = Json.ensureObject(copy, "metadata").put("namespace", namespace);
            if (namespace.isEmpty()) {
                metadata.remove("namespace");
            }
        });
    }

    /** Returns a manifest with a name: if it has only a {@code generateName}, that and a suffix. */
    public Manifest named(String suffix) {
        return !name().isEmpty()
                ? this
                : with(copy ->
                        Json.ensureObject(copy, "metadata")
                                .put("name", Json.text(copy, "metadata", "generateName") + suffix)
                                .remove("generateName"));
    }

    /** Returns the manifest of the same object in a list, or null. */
    public @Nullable Manifest among(List<Manifest> others) {
        return others.stream()
                .filter(each -> each.identity().equals(identity()))
                .findFirst()
                .orElse(null);
    }

    public List<String> identity() {
        return List.of(group(), kind(), namespace(), name());
    }

    /** Returns the JSON merge patch (RFC 7386) that turns this object into another version. */
    public JsonNode patchTo(Manifest next) {
        return mergePatch(object, next.object);
    }

    private static JsonNode mergePatch(JsonNode from, JsonNode to) {
        if (!from.isObject() || !to.isObject()) {
            return to.isMissingNode() ? NullNode.getInstance() : to;
        }
        var patch = Json.object();
        Stream.concat(from.propertyNames().stream(), to.propertyNames().stream())
                .filter(name -> !from.path(name).equals(to.path(name)))
                .forEach(name -> patch.set(name, mergePatch(from.path(name), to.path(name))));
        return patch;
    }

    /**
     * @throws UserException if the API server rejects the object; the message names the file
     */
    public void create(UserClient user) {
        try {
            user.create(object);
        } catch (ApiException rejection) {
            throw new UserException(source + ": " + rejection.getMessage(), rejection);
        }
    }
}
