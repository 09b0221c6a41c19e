package dev.kaptan.api.engine.registry;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable snapshot of all served resources. {@link ResourceRegistry} holds the current one.
 */
public final class ServedResources {

    private record GroupVersionResource(String group, String version, String plural) {}

    private final Kinds kinds;
    private final Map<String, StoredResource> stored;
    private final Map<GroupVersionResource, ServedResource> served = new HashMap<>();

    /** The served versions of each stored resource. */
    private final Map<StoredResource, List<ServedResource>> versions = new IdentityHashMap<>();

    private ServedResources(Kinds kinds, Map<String, StoredResource> stored) {
        this.kinds = kinds;
        this.stored = stored;
        for (Kind kind : resourcesOf(kinds)) {
            StoredResource objects = stored.get(storageKey(kind));
            if (objects != null) {
                var resource = new ServedResource(kind, objects);
                served.put(
                        new GroupVersionResource(kind.group(), kind.version(), kind.plural()),
                        resource);
                versions.computeIfAbsent(objects, absent -> new ArrayList<>()).add(resource);
            }
        }
    }

    /**
     * Creates the resources for the kinds. A resource keeps its cache from {@code previous} if its
     * {@code Kind} instances are unchanged.
     */
    static ServedResources of(
            Kinds kinds, StorageContext storage, @Nullable ServedResources previous) {
        Map<String, List<Kind>> versions =
                resourcesOf(kinds).stream()
                        .collect(
                                Collectors.groupingBy(
                                        ServedResources::storageKey,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        var stored = new LinkedHashMap<String, StoredResource>();
        versions.forEach((place, all) -> {
            StoredResource known = previous == null ? null : previous.stored.get(place);
            stored.put(
                    place,
                    known != null && known.hasVersions(all)
                            ? known
                            : new StoredResource(all, storage));
        });
        return new ServedResources(kinds, stored);
    }

    private static List<Kind> resourcesOf(Kinds kinds) {
        return kinds.all().stream().filter(kind -> !kind.plural().isEmpty()).toList();
    }

    /**
     * Returns the key that groups API versions with shared storage: the storage path, or a unique
     * key for a kind that is not stored.
     */
    private static String storageKey(Kind kind) {
        return kind.storagePath().isEmpty()
                ? kind.apiVersion() + ":" + kind.plural()
                : kind.storagePath();
    }

    public Kinds kinds() {
        return kinds;
    }

    public @Nullable ServedResource find(String group, String version, String plural) {
        return served.get(new GroupVersionResource(group, version, plural));
    }

    /** Returns the other API versions of a resource, including those in other groups. */
    public List<ServedResource> equivalents(ServedResource resource) {
        return versions.getOrDefault(resource.stored(), List.of()).stream()
                .filter(other -> !other.kind().equals(resource.kind()))
                .toList();
    }

    /**
     * Returns a served resource.
     *
     * @throws ApiException NotFound if the resource is not served
     */
    public ServedResource require(String group, String version, String plural) {
        ServedResource resource = find(group, version, plural);
        if (resource == null) {
            throw ApiException.unknownPath();
        }
        return resource;
    }

    /**
     * Starts filling the caches of all resources, so that watches can start at any later revision.
     * Skips Events, because clients rarely read them and never resume their watches.
     */
    public void warmUp() {
        warmed().forEach(ServedResource::cache);
    }

    /** Returns the names of the resources whose caches have not synced yet. */
    public List<String> unsynced() {
        return warmed().filter(resource -> !resource.cache().isSynced())
                .map(resource -> resource.kind().qualifiedResource())
                .toList();
    }

    private Stream<ServedResource> warmed() {
        return kinds.all().stream()
                .filter(kind -> !kind.storagePath().isEmpty() && !kind.kind().equals("Event"))
                .map(kind -> require(kind.group(), kind.version(), kind.plural()));
    }

    Collection<StoredResource> stored() {
        return stored.values();
    }
}
