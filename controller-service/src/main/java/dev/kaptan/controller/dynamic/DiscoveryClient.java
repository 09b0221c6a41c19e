package dev.kaptan.controller.dynamic;

import io.fabric8.kubernetes.client.KubernetesClientException;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Discovers the resources that the API server serves, each in its group's preferred version. */
public final class DiscoveryClient {
    private final DynamicClient client;

    public DiscoveryClient(DynamicClient client) {
        this.client = client;
    }

    /**
     * The discovered resources.
     *
     * @param failed the group versions that could not be discovered, for example an aggregated API
     *     that is down; do not treat their objects as absent
     */
    public record DiscoveredResources(List<ApiResource> resources, List<String> failed) {
        public DiscoveredResources {
            resources = List.copyOf(resources);
            failed = List.copyOf(failed);
        }
    }

    /**
     * Returns all resources except subresources, using aggregated discovery.
     *
     * @throws KubernetesClientException if the discovery documents cannot be read
     */
    public DiscoveredResources resources() throws InterruptedException {
        var resources = new ArrayList<ApiResource>();
        var failed = new ArrayList<String>();
        for (var path : List.of("/api", "/apis")) {
            for (var group : document(path).items()) {
                add(group, resources, failed);
            }
        }
        return new DiscoveredResources(resources, failed);
    }

    /**
     * Reads an aggregated discovery document. Checks its kind, because any other response would
     * parse as an empty list.
     */
    private DiscoveryDocument document(String path) throws InterruptedException {
        var document = client.read(path, DiscoveryDocument.ACCEPT, DiscoveryDocument.class);
        if (!DiscoveryDocument.KIND.equals(document.kind())) {
            throw new KubernetesClientException(
                    path + " is of kind " + document.kind() + ", not " + DiscoveryDocument.KIND);
        }
        return document;
    }

    private static void add(
            DiscoveryDocument.Group group, List<ApiResource> into, List<String> failed) {
        var seen = new HashSet<String>();
        for (var version : group.versions()) {
            var name = version.version();
            var apiVersion = group.name().isEmpty() ? name : group.name() + "/" + name;
            if (version.stale()) {
                failed.add(apiVersion);
                continue;
            }
            for (var each : version.resources()) {
                var resource = each.in(apiVersion);
                if (seen.add(resource.plural())) {
                    into.add(resource);
                }
            }
        }
    }
}
