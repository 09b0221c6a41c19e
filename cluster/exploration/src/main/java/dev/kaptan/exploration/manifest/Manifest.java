package dev.kaptan.exploration.manifest;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.exploration.run.RunFailure;
import dev.kaptan.exploration.run.UserClient;

import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * One object from a file.
 *
 * @param file the file, for messages
 */
public record Manifest(Path file, ObjectNode object) {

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

    String group() {
        return Json.text(object, "apiVersion").replaceFirst("/?[^/]*$", "");
    }

    /** Returns a copy with a change. */
    Manifest with(Consumer<ObjectNode> change) {
        var copy = object.deepCopy();
        change.accept(copy);
        return new Manifest(file, copy);
    }

    /**
     * @throws RunFailure if the API server rejects the object; the message names the file
     */
    public void create(UserClient user) {
        try {
            user.create(object);
        } catch (ApiException rejection) {
            throw new RunFailure(
                    RunFailure.Reason.REJECTED, file + ": " + rejection.getMessage(), rejection);
        }
    }
}
