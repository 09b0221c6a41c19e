package dev.kaptan.testcluster.report;

import dev.kaptan.api.model.json.Json;

import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads all objects of a namespace through the API. */
public final class NamespaceContents {

    /** Their objects are views of others. */
    private static final Set<String> SKIPPED_GROUPS = Set.of("events.k8s.io", "metrics.k8s.io");

    private NamespaceContents() {}

    /** Returns the objects, each with its {@code kind}. Omits groups that fail to respond. */
    public static List<ObjectNode> list(KubernetesClient client, String namespace) {
        var groups =
                client.getApiGroups().getGroups().stream()
                        .filter(group -> !SKIPPED_GROUPS.contains(group.getName()))
                        .map(group -> group.getPreferredVersion().getGroupVersion());
        return Stream.concat(Stream.of("v1"), groups)
                .flatMap(version -> listGroup(client, version, namespace).stream())
                .toList();
    }

    private static List<ObjectNode> listGroup(
            KubernetesClient client, String version, String namespace) {
        var prefix =
                (version.equals("v1") ? "/api/" : "/apis/")
                        + version
                        + "/namespaces/"
                        + namespace
                        + "/";
        try {
            return client.getApiResources(version).getResources().stream()
                    .filter(resource ->
                            resource.getNamespaced() && resource.getVerbs().contains("list"))
                    .flatMap(resource -> listResource(client, prefix, resource))
                    .toList();
        } catch (KubernetesClientException unavailable) {
            return List.of();
        }
    }

    private static Stream<ObjectNode> listResource(
            KubernetesClient client, String prefix, APIResource resource) {
        var list = client.raw(prefix + resource.getName());
        return list == null
                ? Stream.empty()
                : Json.objectsAt(Json.parse(list), "items").stream()
                        .map(item -> item.put("kind", resource.getKind()));
    }
}
