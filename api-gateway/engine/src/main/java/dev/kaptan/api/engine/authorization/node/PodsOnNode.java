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

/** The Pods that are bound to a node. */
final class PodsOnNode {

    private static final String MIRROR = "kubernetes.io/config.mirror";

    private final ServedResource pods;

    PodsOnNode(ServedResources resources) {
        this.pods = resources.require("", "v1", "pods");
    }

    boolean has(String node, String namespace, String name) {
        return any(node, namespace, pod -> Json.text(pod, "metadata", "name").equals(name));
    }

    boolean use(String node, String namespace, Predicate<PodReferences> wanted) {
        return any(node, namespace, pod -> uses(pod, wanted));
    }

    /**
     * @param wanted takes the namespace and the name of a claim
     */
    boolean useClaim(String node, BiPredicate<String, String> wanted) {
        return any(
                node,
                "",
                pod -> {
                    String namespace = Json.text(pod, "metadata", "namespace");
                    return uses(
                            pod,
                            names ->
                                    names.claims().stream()
                                            .anyMatch(claim -> wanted.test(namespace, claim)));
                });
    }

    /** Mirror Pods may name anything, and use nothing of it. */
    private static boolean uses(ObjectNode pod, Predicate<PodReferences> wanted) {
        return !Json.at(pod, "metadata", "annotations").has(MIRROR)
                && wanted.test(PodReferences.of(pod));
    }

    /** A Pod that this server has not heard of yet may have been bound through another one. */
    private boolean any(String node, String namespace, Predicate<ObjectNode> wanted) {
        return any(pods.cache().any(), node, namespace, wanted)
                || any(pods.cache().consistent(), node, namespace, wanted);
    }

    private boolean any(
            CacheSnapshot snapshot, String node, String namespace, Predicate<ObjectNode> wanted) {
        var bound = new FieldSelector(List.of(new Requirement("spec.nodeName", false, node)));
        var selection = pods.selection(namespace, LabelSelector.EVERYTHING, bound);
        return snapshot.list(selection, "", 0).objects().stream()
                .map(CachedObject::tree)
                .anyMatch(wanted);
    }
}
