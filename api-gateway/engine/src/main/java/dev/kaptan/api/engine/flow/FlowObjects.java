package dev.kaptan.api.engine.flow;

import dev.kaptan.api.engine.cache.CachedObject;
import dev.kaptan.api.engine.cache.Snapshot;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Resources;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The rules that the cached objects make, built again only when one of them changed. */
public final class FlowObjects {

    private record Built(Snapshot schemas, Snapshot levels, FlowRules rules) {}

    private final Resource schemas;
    private final Resource levels;
    private volatile @Nullable Built built;

    public FlowObjects(Resources resources) {
        schemas = resources.require("flowcontrol.apiserver.k8s.io", "v1", "flowschemas");
        levels =
                resources.require(
                        "flowcontrol.apiserver.k8s.io", "v1", "prioritylevelconfigurations");
    }

    /** The same instance until an object changes. */
    public FlowRules rules() {
        Snapshot schemasNow = schemas.cache().any();
        Snapshot levelsNow = levels.cache().any();
        Built current = built;
        if (current != null
                && current.schemas().hasSameObjects(schemasNow)
                && current.levels().hasSameObjects(levelsNow)) {
            return current.rules();
        }
        var rules = FlowRules.of(all(schemas, schemasNow), all(levels, levelsNow));
        built = new Built(schemasNow, levelsNow, rules);
        return rules;
    }

    private static List<ObjectNode> all(Resource resource, Snapshot snapshot) {
        return snapshot.all(resource.prefix("")).stream().map(CachedObject::tree).toList();
    }
}
