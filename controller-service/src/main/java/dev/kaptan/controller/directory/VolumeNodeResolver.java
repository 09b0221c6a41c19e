package dev.kaptan.controller.directory;

import dev.kaptan.client.cache.Store;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;

import org.jspecify.annotations.Nullable;

/** Finds a volume's Node from the node affinity that its provisioner set. */
public record VolumeNodeResolver(Store<Node> nodes) {

    /** The Node label that a volume's node affinity selects on. */
    public static final String HOSTNAME = "kubernetes.io/hostname";

    /** Returns the hostname by which volumes refer to the Node. */
    public static String hostname(Node node) {
        var label = node.getMetadata().getLabels().get(HOSTNAME);
        return label == null ? node.getMetadata().getName() : label;
    }

    /**
     * Returns the name of the volume's Node, or null if it is not tied to one. The Node may have
     * been deleted.
     */
    public @Nullable String of(PersistentVolume volume) {
        var affinity = volume.getSpec().getNodeAffinity();
        if (affinity == null) {
            return null;
        }
        var hostname =
                affinity.getRequired().getNodeSelectorTerms().stream()
                        .flatMap(term -> term.getMatchExpressions().stream())
                        .filter(each -> each.getKey().equals(HOSTNAME))
                        .flatMap(each -> each.getValues().stream())
                        .findFirst()
                        .orElse(null);
        return nodes.list().stream()
                .filter(node -> hostname(node).equals(hostname))
                .map(node -> node.getMetadata().getName())
                .findFirst()
                .orElse(hostname);
    }
}
