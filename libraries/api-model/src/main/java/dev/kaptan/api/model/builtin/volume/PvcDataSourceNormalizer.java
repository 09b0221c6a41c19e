package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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
}
