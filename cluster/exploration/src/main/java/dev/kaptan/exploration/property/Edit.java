package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.manifest.Manifest;
import dev.kaptan.observation.timeline.TextDiff;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.stream.Stream;

/**
 * A change of one field of a sample.
 *
 * @param path such as {@code spec.replicas}
 * @param before missing if the sample does not set the field
 * @param after missing if the edit removes the field
 * @param edited the whole sample after the change
 */
record Edit(Manifest sample, String path, JsonNode before, JsonNode after, ObjectNode edited) {

    String id() {
        return "%s/%s:%s%s"
                .formatted(sample.kind(), sample.name(), after.isMissingNode() ? "-" : "", path);
    }

    /** Returns the JSON merge patch (RFC 7386) that makes the edit. */
    JsonNode patch() {
        return mergePatch(sample.object(), edited);
    }

    JsonNode revertingPatch() {
        return mergePatch(edited, sample.object());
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

    @Override
    public String toString() {
        var field = "%s of %s %s".formatted(path, sample.kind(), sample.name());
        if (after.isMissingNode()) {
            return "removing " + field;
        }
        var value = TextDiff.excerpt(after.toString(), 0);
        return before.isMissingNode()
                ? "setting %s to %s".formatted(field, value)
                : "changing %s from %s to %s"
                        .formatted(field, TextDiff.excerpt(before.toString(), 0), value);
    }
}
