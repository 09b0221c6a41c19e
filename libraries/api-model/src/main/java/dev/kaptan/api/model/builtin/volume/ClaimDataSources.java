package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * What a claim's volume is filled with. {@code dataSource} and its successor {@code dataSourceRef}
 * say the same, so that old and new drivers find it (KEP-1495).
 */
final class ClaimDataSources {

    private static final String OLD = "dataSource";
    private static final String NEW = "dataSourceRef";

    private ClaimDataSources() {}

    /**
     * Drops an old field that names something else than a claim or a snapshot, as upstream always
     * did. Changes {@code spec}.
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

    /** Sets the field that is not there to the other one. Changes {@code spec}. */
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

    static void check(JsonNode spec, FieldErrors errors) {
        boolean elsewhere = !Json.text(spec, NEW, "namespace").isEmpty();
        if (spec.has(OLD)
                && spec.has(NEW)
                && !elsewhere
                && !SemanticEquality.of(spec.path(OLD), spec.path(NEW))) {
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
