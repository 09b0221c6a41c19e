package dev.kaptan.api.engine.authorization.node;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CacheSnapshot;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.FieldSelector.Requirement;
import dev.kaptan.api.model.selector.LabelSelector;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Looks up the Pods that are bound to a node. */
final class PodsOnNode {

    private static final String MIRROR = "kubernetes.io/config.mirror";

    private final ServedResource pods;

    PodsOnNode(ServedResources resources) {
        this.pods = resources.require("", "v1", "pods");
    }

    boolean has(String node, String namespace, String name) {
        return any(node, namespace, pod -> Json.text(pod, "metadata", "name").equals(name));
    }

    boolean anyUses(String node, String namespace, Predicate<PodReferences> predicate) {
        return any(node, namespace, pod -> uses(pod, predicate));
    }

    /** Returns whether a Pod on the node uses a claim whose namespace and name match. */
    boolean anyUsesClaim(String node, BiPredicate<String, String> predicate) {
        return any(
                node,
                "",
                pod -> {
                    String namespace = Json.text(pod, "metadata", "namespace");
                    return uses(
                            pod,
                            names ->
                                    names.claims().stream()
                                            .anyMatch(claim -> predicate.test(namespace, claim)));
                });
    }

    /** Tests a Pod's references. Mirror Pods never match, so they grant no access. */
    private static boolean uses(ObjectNode pod, Predicate<PodReferences> predicate) {
        return !Json.at(pod, "metadata", "annotations").has(MIRROR)
                && predicate.test(PodReferences.of(pod));
    }

    /**
     * Returns whether a Pod on the node matches. If none in the cache does, it retries with a
     * consistent read, because a Pod may have just been bound through another server.
     */
    private boolean any(String node, String namespace, Predicate<ObjectNode> predicate) {
        return any(pods.cache().any(), node, namespace, predicate)
                || any(pods.cache().consistent(), node, namespace, predicate);
    }

    private boolean any(
            CacheSnapshot snapshot,
            String node,
            String namespace,
            Predicate<ObjectNode> predicate) {
        var bound = new FieldSelector(List.of(new Requirement("spec.nodeName", false, node)));
        var selection = pods.selection(namespace, LabelSelector.EVERYTHING, bound);
        return snapshot.list(selection, "", 0).objects().stream()
                .map(CachedObject::tree)
                .anyMatch(predicate);
    }
}
