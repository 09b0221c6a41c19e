package dev.kaptan.api.engine.endpoints.flowcontrol;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CacheSnapshot;
import dev.kaptan.api.engine.storage.cache.CachedObject;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Builds the flow control rules from the cached objects, and rebuilds them only when one changes.
 */
public final class FlowRulesCache {

    private record CachedRules(
            CacheSnapshot schemas, CacheSnapshot levels, FlowControlRules rules) {}

    private final ServedResource schemas;
    private final ServedResource levels;
    private volatile @Nullable CachedRules cachedRules;

    public FlowRulesCache(ServedResources resources) {
        schemas = resources.require("flowcontrol.apiserver.k8s.io", "v1", "flowschemas");
        levels =
                resources.require(
                        "flowcontrol.apiserver.k8s.io", "v1", "prioritylevelconfigurations");
    }

    /** Returns the current rules; the same instance until an object changes. */
    public FlowControlRules rules() {
        CacheSnapshot schemasNow = schemas.cache().any();
        CacheSnapshot levelsNow = levels.cache().any();
        CachedRules current = cachedRules;
        if (current != null
                && current.schemas().hasSameObjects(schemasNow)
                && current.levels().hasSameObjects(levelsNow)) {
            return current.rules();
        }
        var rules = FlowControlRules.of(all(schemas, schemasNow), all(levels, levelsNow));
        cachedRules = new CachedRules(schemasNow, levelsNow, rules);
        return rules;
    }

    private static List<ObjectNode> all(ServedResource resource, CacheSnapshot snapshot) {
        return snapshot.all(resource.prefix("")).stream().map(CachedObject::tree).toList();
    }
}
