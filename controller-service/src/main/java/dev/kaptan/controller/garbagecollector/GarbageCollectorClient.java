package dev.kaptan.controller.garbagecollector;

import dev.kaptan.controller.dynamic.ApiResource;
import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/** Reads objects directly from the API server, and performs the garbage collector's writes. */
final class GarbageCollectorClient {
    /** The size of upstream's absent owner cache. */
    private static final int ABSENT_OWNER_CACHE_SIZE = 500;

    private final DynamicClient client;
    private final OwnerKindMapper resources;

    /** Caches the owners known to be absent, which is safe because UIDs are never reused. */
    private final SequencedSet<ObjectIdentity> absent = new LinkedHashSet<>();

    GarbageCollectorClient(DynamicClient client, OwnerKindMapper resources) {
        this.client = client;
        this.resources = resources;
    }

    /** Thrown if the API server does not serve an owner's kind, possibly only temporarily. */
    static final class UnknownKindException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnknownKindException(ObjectIdentity id) {
            super("the server does not serve " + id.kind() + " of " + id.apiVersion());
        }
    }

    /**
     * Returns the metadata of the object with exactly that UID, or null.
     *
     * @throws UnknownKindException if the kind is not served
     * @throws dev.kaptan.client.connect.InvalidNameException if the name is not a valid path
     *     segment
     */
    @Nullable ObjectMeta get(ObjectIdentity id) throws InterruptedException {
        if (lacksNamespace(id) || isKnownAbsent(id)) {
            return null;
        }
        var found = client.get(path(id));
        if (found != null && found.getMetadata().getUid().equals(id.uid())) {
            return found.getMetadata();
        }
        rememberAbsent(id);
        return null;
    }

    /** Returns whether the kind is namespaced and the identity has no namespace to look in. */
    boolean lacksNamespace(ObjectIdentity id) {
        return resource(id).namespaced() && id.namespace() == null;
    }

    private synchronized boolean isKnownAbsent(ObjectIdentity id) {
        return absent.contains(id);
    }

    private synchronized void rememberAbsent(ObjectIdentity id) {
        if (absent.add(id) && absent.size() > ABSENT_OWNER_CACHE_SIZE) {
            absent.removeFirst();
        }
    }

    private ApiResource resource(ObjectIdentity id) {
        var resource = resources.find(id);
        if (resource == null) {
            throw new UnknownKindException(id);
        }
        return resource;
    }

    private String path(ObjectIdentity id) {
        var resource = resource(id);
        return resource.path(resource.namespaced() ? id.namespace() : null, id.name());
    }

    /** Deletes the object, with its UID and resourceVersion as preconditions. */
    void delete(
            ObjectIdentity id,
            GarbageCollectionStep.PropagationPolicy policy,
            @Nullable String resourceVersion)
            throws InterruptedException {
        var preconditions = new HashMap<String, String>();
        preconditions.put("uid", id.uid());
        if (resourceVersion != null) {
            preconditions.put("resourceVersion", resourceVersion);
        }
        client.delete(
                path(id),
                client.json(
                        Map.of(
                                "kind",
                                "DeleteOptions",
                                "apiVersion",
                                "v1",
                                "propagationPolicy",
                                policy.wire(),
                                "preconditions",
                                preconditions)));
    }

    void setOwners(ObjectIdentity id, String resourceVersion, List<OwnerReference> owners)
            throws InterruptedException {
        patch(id, resourceVersion, "ownerReferences", new ArrayList<>(owners));
    }

    void setFinalizers(ObjectIdentity id, String resourceVersion, List<String> finalizers)
            throws InterruptedException {
        patch(id, resourceVersion, "finalizers", finalizers);
    }

    private void patch(ObjectIdentity id, String resourceVersion, String field, Object value)
            throws InterruptedException {
        var metadata = new HashMap<String, Object>();
        metadata.put("uid", id.uid());
        metadata.put("resourceVersion", resourceVersion);
        metadata.put(field, value);
        client.mergePatch(path(id), client.json(Map.of("metadata", metadata)));
    }
}
