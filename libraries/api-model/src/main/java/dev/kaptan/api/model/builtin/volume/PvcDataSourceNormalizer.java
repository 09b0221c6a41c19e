package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Keeps a PersistentVolumeClaim's {@code dataSource} and its successor {@code dataSourceRef} equal,
 * so that both old and new drivers find the source (KEP-1495).
 */
final class PvcDataSourceNormalizer {

    private static final String OLD = "dataSource";
    private static final String NEW = "dataSourceRef";

    private PvcDataSourceNormalizer() {}

    /**
     * Removes a {@code dataSource} that is neither a claim nor a snapshot from {@code spec}, as
     * upstream does.
     */
    static void dropUnknown(ObjectNode spec) {
        JsonNode source = spec.path(OLD);
        if (!source.isMissingNode() && !spec.has(NEW)) {
            String group = Json.text(source, "apiGroup");
            String kind = Json.text(source, "kind");
            boolean claim = group.isEmpty() && kind.equals("PersistentVolumeClaim");
            boolean snapshot =
                    group.equals("snapshot.storage.k8s.io") && kind.equals("VolumeSnapshot");
            if (!claim && !snapshot) {
                spec.remove(OLD);
            }
        }
    }

    /** Copies {@code dataSource} to {@code dataSourceRef}, or the reverse, if only one is set. */
    static void align(ObjectNode spec) {
        if (!Json.text(spec, NEW, "namespace").isEmpty()) {
            return; // the old field cannot name another namespace
        }
        copy(spec, OLD, NEW);
        copy(spec, NEW, OLD);
    }

    private static void copy(ObjectNode spec, String from, String to) {
        if (spec.get(from) instanceof ObjectNode source && !spec.has(to)) {
            spec.set(to, source.deepCopy());
        }
    }

    static void validate(JsonNode spec, FieldErrors errors) {
        boolean elsewhere = !Json.text(spec, NEW, "namespace").isEmpty();
        if (spec.has(OLD)
                && spec.has(NEW)
                && !elsewhere
                && !SemanticEquality.isEqual(spec.path(OLD), spec.path(NEW))) {
            errors.invalidValue("spec", "{}", "must match dataSourceRef");
        }
        for (String field : List.of(OLD, NEW)) {
            String kind = Json.text(spec, field, "kind");
            boolean foreign = !kind.equals("PersistentVolumeClaim");
            if (spec.has(field) && Json.text(spec, field, "apiGroup").isEmpty() && foreign) {
                errors.invalid(
                        "spec." + field,
                        kind,
                        "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
            }
        }
    }
}
