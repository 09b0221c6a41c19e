package dev.kaptan.agent.api;

import dev.kaptan.agent.device.DraApi;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Accesses the ResourceClaims and ResourceSlices of one node through the API server, without
 * caching.
 */
public final class DraApiClient implements DraApi {
    private final KubernetesClient client;
    private final String nodeName;

    public DraApiClient(KubernetesClient client, String nodeName) {
        this.client = client;
        this.nodeName = nodeName;
    }

    @Override
    public @Nullable ResourceClaim claim(String namespace, String name) {
        return client.resources(ResourceClaim.class).inNamespace(namespace).withName(name).get();
    }

    @Override
    public List<ResourceSlice> slices() {
        return client.resources(ResourceSlice.class)
                .withField("spec.nodeName", nodeName)
                .list()
                .getItems();
    }

    @Override
    public void delete(ResourceSlice slice) {
        var deleted = client.resource(slice).delete();
    }
}
