package dev.kaptan.testcluster.manifest;

import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.client.manifest.ManifestObject;
import dev.kaptan.client.manifest.ManifestParser;
import dev.kaptan.junit.internal.ManifestText;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Creates or replaces the objects of manifests. */
public record ManifestApplier(KubernetesClient client) {

    private static final String CRD = "CustomResourceDefinition";

    /** The kinds that other objects depend on. */
    private static final Set<String> FIRST = Set.of(CRD, "Namespace");

    /**
     * Applies CRDs and Namespaces, then all other objects in order.
     *
     * @param namespace the namespace for objects that specify none
     * @return the objects' names if all are CRDs, and otherwise none
     * @throws IllegalArgumentException if a file is malformed or the API server rejects an object
     */
    public List<String> apply(List<ManifestText> files, String namespace) {
        try {
            var manifests =
                    files.stream()
                            .flatMap(
                                    file -> ManifestParser.parse(file.name(), file.text()).stream())
                            .sorted(
                                    Comparator.comparing(
                                            each -> !FIRST.contains(each.object().getKind())))
                            .toList();
            manifests.forEach(each -> each.createOrReplace(client, namespace));
            var objects = manifests.stream().map(ManifestObject::object).toList();
            return objects.stream().allMatch(each -> each.getKind().equals(CRD))
                    ? objects.stream().map(each -> each.getMetadata().getName()).toList()
                    : List.of();
        } catch (ManifestException invalid) {
            throw new IllegalArgumentException(invalid.getMessage());
        }
    }
}
