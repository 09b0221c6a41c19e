package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * A view of a CRD spec that provides upstream's field paths for errors. If a field is equal in all
 * versions, upstream reports it at the top of the spec: for example, {@code spec.validation}
 * instead of {@code spec.versions[0].schema}.
 */
record CrdSpec(Field spec) {

    /**
     * The value of a per-version field, with its error path.
     *
     * @param version the first version with this value
     */
    record VersionField(ObjectNode version, Field value) {}

    List<ObjectNode> versions() {
        return Json.objectsAt(spec.value(), "versions");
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
        List<Field> versions = spec.get("versions").items();
        if (isCommon(field)) {
            return versions.stream()
                    .limit(1)
                    .map(first ->
                            new VersionField(
                                    first.object(), first.get(field).reportedAt(spec.get(common))))
                    .toList();
        }
        return versions.stream()
                .map(each -> new VersionField(each.object(), each.get(field)))
                .toList();
    }

    boolean isCommon(String field) {
        List<ObjectNode> versions = versions();
        return versions.stream()
                .allMatch(each ->
                        SemanticEquality.isEqual(each.path(field), versions.get(0).path(field)));
    }
}
