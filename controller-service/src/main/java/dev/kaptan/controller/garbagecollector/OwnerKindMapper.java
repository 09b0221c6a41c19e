package dev.kaptan.controller.garbagecollector;

import dev.kaptan.controller.dynamic.ApiResource;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Maps the kinds in owner references to API resources. */
final class OwnerKindMapper {
    private final Map<String, ApiResource> byGroupKind = new ConcurrentHashMap<>();

    void put(ApiResource resource) {
        byGroupKind.put(resource.group() + "/" + resource.kind(), resource);
    }

    @Nullable ApiResource find(ObjectIdentity id) {
        return byGroupKind.get(id.group() + "/" + id.kind());
    }
}
