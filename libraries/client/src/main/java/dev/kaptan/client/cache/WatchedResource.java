package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * A collection on the API server that an informer can list and watch.
 *
 * @param type the class that items are decoded into
 * @param path the list path, such as {@code /apis/apps/v1/deployments}
 * @param fieldSelector a server-side filter, such as {@code spec.nodeName=n1}
 * @param metadataOnly whether to request {@code PartialObjectMetadata} instead of full objects; the
 *     cache then drops labels and annotations
 */
public record WatchedResource<T extends HasMetadata>(
        Class<T> type, String path, @Nullable String fieldSelector, boolean metadataOnly) {
    public WatchedResource {
        Objects.requireNonNull(type, "type");
        if (!path.startsWith("/api")) {
            throw new IllegalArgumentException("path '" + path + "' does not start with /api");
        }
    }

    /** Selects all objects of a fabric8 model type, in all namespaces. */
    public static <T extends HasMetadata> WatchedResource<T> of(Class<T> type) {
        var path = base(HasMetadata.getApiVersion(type)) + "/" + HasMetadata.getPlural(type);
        return new WatchedResource<>(type, path, null, false);
    }

    /** Selects the objects of a type that match a server-side field selector. */
    public static <T extends HasMetadata> WatchedResource<T> of(
            Class<T> type, String fieldSelector) {
        return new WatchedResource<>(type, of(type).path(), fieldSelector, false);
    }

    /** Selects the objects of a type in one namespace. */
    public static <T extends HasMetadata & Namespaced> WatchedResource<T> in(
            String namespace, Class<T> type) {
        var version = HasMetadata.getApiVersion(type);
        var plural = HasMetadata.getPlural(type);
        return new WatchedResource<>(
                type, base(version) + "/namespaces/" + namespace + "/" + plural, null, false);
    }

    /** Selects one object of a namespaced type. */
    public static <T extends HasMetadata & Namespaced> WatchedResource<T> named(
            String namespace, Class<T> type, String name) {
        return new WatchedResource<>(
                type, in(namespace, type).path(), "metadata.name=" + name, false);
    }

    /**
     * Selects only the metadata of a resource of any kind, without labels and annotations.
     *
     * @param apiVersion such as {@code v1} or {@code apps/v1}
     */
    public static WatchedResource<PartialObjectMetadata> metadata(
            String apiVersion, String plural) {
        return new WatchedResource<>(
                PartialObjectMetadata.class, base(apiVersion) + "/" + plural, null, true);
    }

    private static String base(String apiVersion) {
        return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
    }

    /** Returns the path of the group version, such as {@code /apis/apps/v1}. */
    String discoveryPath() {
        return path.replaceFirst("(/namespaces/[^/]+)?/[^/]+$", "");
    }

    String plural() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns the namespace in the path, or null for all namespaces. */
    @Nullable String namespace() {
        var parts = path.split("/", -1);
        return parts.length > 5 && parts[parts.length - 3].equals("namespaces")
                ? parts[parts.length - 2]
                : null;
    }

    String acceptList() {
        return metadataOnly
                ? "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
                : "application/json";
    }

    String acceptWatch() {
        return metadataOnly
                ? "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
                : "application/json";
    }
}
