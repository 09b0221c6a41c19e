package dev.kaptan.controller.nodeipam;

import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;

import java.util.function.Predicate;

/** Splits a cluster CIDR into equally sized Node CIDRs. Not thread-safe. */
final class NodeCidrAllocator {
    /** Nodes get ranges from the first 2^16, which is upstream's limit for IPv6. */
    private static final int MAX_INDEX_BITS = 16;

    private final IpPrefix cluster;

    /** Upstream's node-cidr-mask-size, which is 254 Pods per Node for IPv4. */
    private final int nodePrefix;

    private int next;

    NodeCidrAllocator(IpPrefix cluster) {
        nodePrefix = cluster.family().select(24, 64);
        if (cluster.prefix() > nodePrefix) {
            throw new IllegalArgumentException(
                    "cluster range " + cluster + " is smaller than a node's /" + nodePrefix);
        }
        this.cluster = cluster;
    }

    /**
     * Returns the next free CIDR in rotation, or null if all are in use. A deleted Node's Pods may
     * still run, so its CIDR is reused last.
     */
    @Nullable String nextFree(Predicate<String> taken) {
        int count = 1 << Math.min(nodePrefix - cluster.prefix(), MAX_INDEX_BITS);
        for (int i = 0; i < count; i++) {
            var range = cluster.subnet(nodePrefix, next).toString();
            next = (next + 1) % count;
            if (!taken.test(range)) {
                return range;
            }
        }
        return null;
    }
}
