package dev.kaptan.scheduler.device;

import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.NodeTerm;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;

/**
 * What the ResourceClaims of a Pod ask of its Node.
 *
 * @param refusal why no Node will do, in upstream's words; null where one may
 * @param reachedFrom for each allocated claim whose devices are not everywhere: the terms of which
 *     its Node must match one
 * @param lack why the claims without devices get none on a Node; null where they do
 */
public record DeviceRequirements(
        @Nullable String refusal,
        List<List<NodeTerm>> reachedFrom,
        Function<NodeDescription, @Nullable String> lack) {

    /** Upstream's reason where a claim has its devices on other Nodes. */
    public static final String ELSEWHERE = "resourceclaim not available on the node";

    static final DeviceRequirements NOTHING = new DeviceRequirements(null, List.of(), node -> null);

    public DeviceRequirements {
        reachedFrom = List.copyOf(reachedFrom);
    }

    static DeviceRequirements refused(String why) {
        return new DeviceRequirements(why, List.of(), node -> null);
    }

    /** Whether the devices that the Pod has can be used there. */
    public boolean reachableFrom(NodeDescription node) {
        return reachedFrom.stream()
                .allMatch(terms -> terms.stream().anyMatch(term -> term.matches(node)));
    }
}
