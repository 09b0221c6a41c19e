package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * How an informer sees the objects of a {@link SharedCache}.
 *
 * @param source the resource that is cached
 * @param selects an object that it selects stays selected until it is deleted
 * @param converts returns the object itself, or its metadata
 */
record CacheView<S extends HasMetadata, T extends HasMetadata>(
        WatchedResource<S> source, Predicate<HasMetadata> selects, Function<S, T> converts) {

    /** The types that a control plane caches in full anyway. */
    private static final Set<Class<?>> ALWAYS_CACHED =
            Set.of(Pod.class, Node.class, Namespace.class, Lease.class);

    /** Returns the view that equals a resource, or null if the resource needs its own watch. */
    static <T extends HasMetadata> @Nullable CacheView<T, T> of(WatchedResource<T> resource) {
        var selector = resource.fieldSelector();
        var namespace = resource.namespace();
        if (selector == null && namespace == null) {
            return new CacheView<>(resource, object -> true, object -> object);
        }
        var fields = ALWAYS_CACHED.contains(resource.type()) ? fields(selector) : null;
        return fields == null
                ? null
                : new CacheView<>(
                        WatchedResource.of(resource.type()),
                        fields.and(object ->
                                namespace == null
                                        || namespace.equals(object.getMetadata().getNamespace())),
                        object -> object);
    }

    private static @Nullable Predicate<HasMetadata> fields(@Nullable String selector) {
        if (selector == null) {
            return object -> true;
        }
        if (!selector.matches("[\\w.]+=[\\w.-]+")) {
            return null;
        }
        var parts = selector.split("=", 2);
        return switch (parts[0]) {
            case "metadata.name" -> object -> parts[1].equals(object.getMetadata().getName());
            case "spec.nodeName" ->
                    object ->
                            object instanceof Pod pod
                                    && pod.getSpec() != null
                                    && parts[1].equals(pod.getSpec().getNodeName());
            default -> null;
        };
    }

    /** Returns the view of a metadata-only informer on a cache of full objects. */
    static <S extends HasMetadata, T extends HasMetadata> CacheView<S, T> metadataOf(
            WatchedResource<S> source, Class<T> type) {
        return new CacheView<>(source, object -> true, object -> type.cast(metadata(object)));
    }

    /** Returns what a metadata-only watch would cache, which excludes labels and annotations. */
    private static PartialObjectMetadata metadata(HasMetadata object) {
        var partial = new PartialObjectMetadata();
        partial.setMetadata(trimmed(object.getMetadata()));
        return partial;
    }

    /** Returns a copy, because other caches may share the original. */
    static ObjectMeta trimmed(ObjectMeta full) {
        var metadata = new ObjectMeta();
        metadata.setName(full.getName());
        metadata.setGenerateName(full.getGenerateName());
        metadata.setNamespace(full.getNamespace());
        metadata.setUid(full.getUid());
        metadata.setResourceVersion(full.getResourceVersion());
        metadata.setGeneration(full.getGeneration());
        metadata.setCreationTimestamp(full.getCreationTimestamp());
        metadata.setDeletionTimestamp(full.getDeletionTimestamp());
        metadata.setDeletionGracePeriodSeconds(full.getDeletionGracePeriodSeconds());
        metadata.setOwnerReferences(full.getOwnerReferences());
        metadata.setFinalizers(full.getFinalizers());
        metadata.setLabels(Map.of());
        metadata.setAnnotations(Map.of());
        metadata.setManagedFields(List.of());
        metadata.setAdditionalProperties(Map.of());
        return metadata;
    }
}
