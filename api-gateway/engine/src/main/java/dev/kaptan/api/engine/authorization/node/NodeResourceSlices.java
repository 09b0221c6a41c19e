package dev.kaptan.api.engine.authorization.node;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;

/** Looks up the ResourceSlices that describe a node's own devices. */
final class NodeResourceSlices {

    private final ServedResource slices;

    NodeResourceSlices(ServedResources resources) {
        this.slices = resources.require("resource.k8s.io", "v1", "resourceslices");
    }

    boolean has(String node, String slice) {
        var stored = slices.read(slices.key("", slice));
        return stored != null && Json.text(stored.object(), "spec", "nodeName").equals(node);
    }
}
