package dev.kaptan.api.engine.admission.quota;

import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.quota.ClaimSurroundings;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Reads the objects from the watch caches. */
record CachedClaimSurroundings(ServedResources resources) implements ClaimSurroundings {

    @Override
    public List<ObjectNode> deviceClasses() {
        return all("deviceclasses", "");
    }

    @Override
    public List<ObjectNode> claims(String namespace) {
        return all("resourceclaims", namespace);
    }

    @Override
    public @Nullable ObjectNode pod(String namespace, String name) {
        var pods = resources.require("", "v1", "pods");
        var pod = pods.readCached(pods.key(namespace, name));
        return pod == null ? null : pod.object();
    }

    private List<ObjectNode> all(String plural, String namespace) {
        var served = resources.find("resource.k8s.io", "v1", plural);
        return served == null
                ? List.of()
                : served.cache().withOwnWrites().all(served.prefix(namespace)).stream()
                        .map(CachedObject::tree)
                        .toList();
    }
}
