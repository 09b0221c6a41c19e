package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * A view of a CRD spec that provides upstream's field paths for errors. If a field is equal in all
 * versions, upstream reports it at the top of the spec: for example, {@code spec.validation}
 * instead of {@code spec.versions[0].schema}.
 */
record CrdSpec(JsonNode json) {

    /**
     * The value of a per-version field, with its error path.
     *
     * @param version the first version with this value
     */
    record VersionField(ObjectNode version, String path, JsonNode value) {}

    List<ObjectNode> versions() {
        return Json.objectsAt(json, "versions");
    }

    List<VersionField> schemas() {
        return versionFields("schema", "validation");
    }

    List<VersionField> subresources() {
        return versionFields("subresources", "subresources");
    }

    List<VersionField> columns() {
        return versionFields("additionalPrinterColumns", "additionalPrinterColumns");
    }

    List<VersionField> selectableFields() {
        return versionFields("selectableFields", "selectableFields");
    }

    /** Returns each version's value of a field, or a single entry if all are equal. */
    private List<VersionField> versionFields(String field, String common) {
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
            parts.add(
                    new VersionField(
                            version, "spec.versions[" + i + "]." + field, version.path(field)));
        }
        return parts;
    }

    boolean isCommon(String field) {
        List<ObjectNode> versions = versions();
        return versions.stream()
                .allMatch(each ->
                        SemanticEquality.isEqual(each.path(field), versions.get(0).path(field)));
    }
}
