package dev.kaptan.scheduler.device;

import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;

/**
 * The requirements that a Pod's ResourceClaims place on its Node.
 *
 * @param rejection the reason why no Node can fit, or null
 * @param nodeSelectors the node selector terms of each allocated claim; one term per claim must
 *     match
 * @param allocationFailure returns why the unallocated claims cannot be allocated on a Node, or
 *     null if they can
 */
public record DeviceRequirements(
        @Nullable String rejection,
        List<List<ParsedNodeSelectorTerm>> nodeSelectors,
        Function<NodeDescription, @Nullable String> allocationFailure) {

    /** Upstream's reason for a claim whose devices are allocated on other Nodes. */
    public static final String NOT_AVAILABLE_ON_NODE = "resourceclaim not available on the node";

    static final DeviceRequirements NONE = new DeviceRequirements(null, List.of(), node -> null);

    public DeviceRequirements {
        nodeSelectors = List.copyOf(nodeSelectors);
    }

    static DeviceRequirements rejected(String why) {
        return new DeviceRequirements(why, List.of(), node -> null);
    }

    /** Returns whether the Node can access the devices already allocated for the Pod. */
    public boolean isAvailableOn(NodeDescription node) {
        return nodeSelectors.stream()
                .allMatch(terms -> terms.stream().anyMatch(term -> term.matches(node)));
    }
}
