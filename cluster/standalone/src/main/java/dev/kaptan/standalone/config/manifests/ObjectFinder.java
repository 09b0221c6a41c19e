package dev.kaptan.standalone.config.manifests;

import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds objects of any kind. It caches the discovery documents, so it serves one pass. */
final class ObjectFinder {

    private final KubernetesClient client;
    private final Map<String, List<APIResource>> served = new HashMap<>();

    ObjectFinder(KubernetesClient client) {
        this.client = client;
    }

    /** Returns null if the kind is not served, for example because its CRD was deleted. */
    @Nullable APIResource resource(String apiVersion, String kind) {
        return served.computeIfAbsent(apiVersion, this::discover).stream()
                .filter(each -> each.getKind().equals(kind) && !each.getName().contains("/"))
                .findFirst()
                .orElse(null);
    }

    private List<APIResource> discover(String apiVersion) {
        var list = client.getApiResources(apiVersion);
        return list == null ? List.of() : list.getResources();
    }

    /** Returns a client for an object, or null if its kind is not served. */
    @Nullable Resource<GenericKubernetesResource> find(
            String apiVersion, String kind, @Nullable String namespace, String name) {
        var resource = resource(apiVersion, kind);
        if (resource == null) {
            return null;
        }
        var all =
                client.genericKubernetesResources(
                        ResourceDefinitionContext.fromApiResource(apiVersion, resource));
        if (!Boolean.TRUE.equals(resource.getNamespaced())) {
            return all.withName(name);
        }
        return namespace == null ? null : all.inNamespace(namespace).withName(name);
    }

    /** Returns the objects of a kind in all namespaces. */
    List<GenericKubernetesResource> list(String apiVersion, String kind) {
        var resource = resource(apiVersion, kind);
        return resource == null
                ? List.of()
                : client.genericKubernetesResources(
                                ResourceDefinitionContext.fromApiResource(apiVersion, resource))
                        .inAnyNamespace()
                        .list()
                        .getItems();
    }
}
