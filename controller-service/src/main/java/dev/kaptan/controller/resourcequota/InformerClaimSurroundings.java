package dev.kaptan.controller.resourcequota;

import dev.kaptan.api.model.quota.ClaimSurroundings;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Reads the objects from the shared informers. */
final class InformerClaimSurroundings implements ClaimSurroundings {

    private final Store<DeviceClass> classes;
    private final Store<ResourceClaim> claims;
    private final Store<Pod> pods;
    private final QuotaJsonConverter json;

    InformerClaimSurroundings(SharedInformers informers, QuotaJsonConverter json) {
        this.classes = informers.of(DeviceClass.class).store();
        this.claims = informers.of(ResourceClaim.class).store();
        this.pods = informers.of(Pod.class).store();
        this.json = json;
    }

    @Override
    public List<ObjectNode> deviceClasses() {
        return classes.list().stream().map(json::of).toList();
    }

    @Override
    public List<ObjectNode> claims(String namespace) {
        return claims.inNamespace(namespace).stream().map(json::of).toList();
    }

    @Override
    public @Nullable ObjectNode pod(String namespace, String name) {
        var pod = pods.get(namespace, name);
        return pod == null ? null : json.convertFully(pod);
    }
}
