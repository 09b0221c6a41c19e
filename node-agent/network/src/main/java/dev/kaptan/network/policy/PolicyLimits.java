package dev.kaptan.network.policy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Size limits for one NetworkPolicy, which bound the load that it puts on a node (ADR 23). */
final class PolicyLimits {

    /** The maximum number of rules in a policy. Each becomes up to eight nftables rules. */
    static final int MAX_RULES = 256;

    /** The maximum total of peers, {@code except} CIDRs, ports and selector terms in a policy. */
    static final int MAX_ENTRIES = 10_000;

    /**
     * The maximum number of nftables Pod sets that a policy may need. Each can hold every Pod in
     * the cluster.
     */
    static final int MAX_POD_SETS = 64;

    /** The most separate port ranges at which one Pod can be allowed to reach the HTTP proxy. */
    static final int MAX_PROXY_PORT_RANGES = 64;

    private PolicyLimits() {}

    static long entries(List<NetworkPolicyPeer> peers, List<NetworkPolicyPort> ports) {
        return ports.size() + peers.stream().mapToLong(PolicyLimits::entries).sum();
    }

    private static long entries(NetworkPolicyPeer peer) {
        var block = peer.getIpBlock();
        return block != null
                ? 1L + block.getExcept().size()
                : Math.max(1, terms(peer.getPodSelector()) + terms(peer.getNamespaceSelector()));
    }

    private static long terms(@Nullable LabelSelector selector) {
        if (selector == null) {
            return 0;
        }
        var labels = selector.getMatchLabels();
        return (labels == null ? 0 : labels.size())
                + selector.getMatchExpressions().stream()
                        .mapToLong(each -> Math.max(1, each.getValues().size()))
                        .sum();
    }

    /**
     * Checks a limit.
     *
     * @throws IllegalArgumentException with a message for the policy's author if the limit is
     *     exceeded
     */
    static void require(long count, int limit, String what) {
        if (count > limit) {
            throw new IllegalArgumentException(
                    "it has %d %s, and the limit is %d".formatted(count, what, limit));
        }
    }
}
