package dev.kaptan.api.engine.node;

import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.model.json.Json;

/** The ResourceSlices that tell of a node's own devices. */
final class SlicesOfNode {

    private final Resource slices;

    SlicesOfNode(Resources resources) {
        this.slices = resources.require("resource.k8s.io", "v1", "resourceslices");
    }

    boolean has(String node, String slice) {
        var stored = slices.read(slices.key("", slice));
        return stored != null && Json.text(stored.object(), "spec", "nodeName").equals(node);
    }
}
