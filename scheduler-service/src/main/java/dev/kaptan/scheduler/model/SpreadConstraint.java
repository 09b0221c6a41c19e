package dev.kaptan.scheduler.model;

import java.util.Objects;

/**
 * A topology spread constraint: the counts of selected Pods in any two domains may differ by at
 * most {@code maxSkew}.
 *
 * @param required whether it is a hard constraint ({@code DoNotSchedule})
 * @param minDomains with fewer domains than this, the global minimum is 0
 * @param honorsAffinity whether to exclude Nodes that fail the Pod's node affinity
 * @param honorsTaints whether to exclude Nodes with untolerated taints
 */
public record SpreadConstraint(
        int maxSkew,
        String topologyKey,
        boolean required,
        ParsedLabelSelector pods,
        int minDomains,
        boolean honorsAffinity,
        boolean honorsTaints) {

    public SpreadConstraint {
        Objects.requireNonNull(topologyKey, "topologyKey");
        if (maxSkew < 1) {
            throw new IllegalArgumentException("maxSkew must be 1 or more, is " + maxSkew);
        }
    }
}
