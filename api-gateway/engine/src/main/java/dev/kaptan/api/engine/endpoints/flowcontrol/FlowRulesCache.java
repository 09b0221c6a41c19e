package dev.kaptan.api.engine.endpoints.flowcontrol;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CacheSnapshot;
import dev.kaptan.api.engine.storage.cache.CachedObject;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The rules that the cached objects make, built again only when one of them changed. */
public final class FlowRulesCache {

    private record CachedRules(CacheSnapshot schemas, CacheSnapshot levels, FlowControlRules rules) {}

    private final ServedResource schemas;
    private final ServedResource levels;
    private volatile @Nullable CachedRules built;

    public FlowRulesCache(ServedResources resources) {
        schemas = resources.require("flowcontrol.apiserver.k8s.io", "v1", "flowschemas");
        levels =
                resources.require(
                        "flowcontrol.apiserver.k8s.io", "v1", "prioritylevelconfigurations");
    }

    /** The same instance until an object changes. */
    public FlowControlRules rules() {
        CacheSnapshot schemasNow = schemas.cache().any();
        CacheSnapshot levelsNow = levels.cache().any();
        CachedRules current = built;
        if (current != null
                && current.schemas().hasSameObjects(schemasNow)
                && current.levels().hasSameObjects(levelsNow)) {
            return current.rules();
        }
        var rules = FlowControlRules.of(all(schemas, schemasNow), all(levels, levelsNow));
        built = new CachedRules(schemasNow, levelsNow, rules);
        return rules;
    }

    private static List<ObjectNode> all(ServedResource resource, CacheSnapshot snapshot) {
        return snapshot.all(resource.prefix("")).stream().map(CachedObject::tree).toList();
    }
}
