package dev.kaptan.controller.nodeipam;

import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Splits a cluster CIDR into equally sized Node CIDRs. Has no side effects. */
final class NodeCidrAllocator {
    /** Nodes get ranges from the first 2^16, which is upstream's limit for IPv6. */
    private static final int MAX_INDEX_BITS = 16;

    private final IpPrefix cluster;

    /** Upstream's node-cidr-mask-size, which is 254 Pods per Node for IPv4. */
    private final int nodePrefix;

    NodeCidrAllocator(IpPrefix cluster) {
        nodePrefix = cluster.family().select(24, 64);
        if (cluster.prefix() > nodePrefix) {
            throw new IllegalArgumentException(
                    "cluster range " + cluster + " is smaller than a node's /" + nodePrefix);
        }
        this.cluster = cluster;
    }

    /** Returns the first free CIDR, or null if all are in use. */
    @Nullable String firstFree(Set<String> taken) {
        for (int i = 0; i < 1 << Math.min(nodePrefix - cluster.prefix(), MAX_INDEX_BITS); i++) {
            var range = cluster.subnet(nodePrefix, i).toString();
            if (!taken.contains(range)) {
                return range;
            }
        }
        return null;
    }
}
