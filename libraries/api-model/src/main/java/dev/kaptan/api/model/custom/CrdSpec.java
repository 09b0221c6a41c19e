package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * The spec of a definition with the paths that upstream's errors name. Upstream moves what all
 * versions have in common to the top of the spec before it validates: {@code
 * spec.versions[0].schema} becomes {@code spec.validation}.
 */
record CrdSpec(JsonNode json) {

    /**
     * Something that a version declares.
     *
     * @param version the first version that has it
     */
    record VersionField(ObjectNode version, String path, JsonNode value) {}

    List<ObjectNode> versions() {
        return Json.objectsAt(json, "versions");
    }

    List<VersionField> schemas() {
        return parts("schema", "validation");
    }

    List<VersionField> subresources() {
        return parts("subresources", "subresources");
    }

    List<VersionField> columns() {
        return parts("additionalPrinterColumns", "additionalPrinterColumns");
    }

    List<VersionField> selectableFields() {
        return parts("selectableFields", "selectableFields");
    }

    /** What the versions say in one field: once where all say the same. */
    private List<VersionField> parts(String field, String common) {
        List<ObjectNode> versions = versions();
        if (isCommon(field)) {
            return versions.isEmpty()
                    ? List.of()
                    : List.of(
                            new VersionField(
                                    versions.get(0),
                                    "spec." + common,
                                    versions.get(0).path(field)));
        }
        var parts = new ArrayList<VersionField>();
        for (int i = 0; i < versions.size(); i++) {
            ObjectNode version = versions.get(i);
            parts.add(new VersionField(version, "spec.versions[" + i + "]." + field, version.path(field)));
        }
        return parts;
    }

    boolean isCommon(String field) {
        List<ObjectNode> versions = versions();
        return versions.stream()
                .allMatch(each -> SemanticEquality.of(each.path(field), versions.get(0).path(field)));
    }
}
