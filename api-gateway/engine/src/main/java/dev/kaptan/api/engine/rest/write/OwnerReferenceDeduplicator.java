package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Drops duplicate owner references with a warning, as upstream does. Some operators append their
 * reference on every reconciliation.
 */
final class OwnerReferenceDeduplicator {

    private static final String WARNING =
            ".metadata.ownerReferences contains duplicate entries; API server dedups owner"
                + " references in 1.20+, and may reject such requests as early as 1.24; please fix"
                + " your requests; duplicate UID(s) observed: ";

    /** The maximum number of duplicate UIDs that the Warning header lists. */
    private static final int MAX_LISTED_UIDS = 10;

    private OwnerReferenceDeduplicator() {}

    static void drop(PendingWrite pendingWrite) {
        if (!pendingWrite.target().subresource().isEmpty()
                || !(Json.at(pendingWrite.object(), "metadata", "ownerReferences")
                        instanceof ArrayNode owners)
                || owners.size() < 2) {
            return;
        }
        var seen = new HashSet<JsonNode>();
        var repeated = new ArrayList<String>();
        List<JsonNode> all = owners.valueStream().toList();
        owners.removeAll();
        for (JsonNode owner : all) {
            if (seen.add(owner)) {
                owners.add(owner);
            } else {
                repeated.add(Json.text(owner, "uid"));
            }
        }
        if (!repeated.isEmpty()) {
            String uids =
                    String.join(", ", repeated.stream().distinct().limit(MAX_LISTED_UIDS).toList());
            pendingWrite.effects().warn(List.of(WARNING + uids));
        }
    }
}
