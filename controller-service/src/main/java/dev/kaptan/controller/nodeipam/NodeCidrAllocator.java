package dev.kaptan.controller.nodeipam;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Splits the cluster CIDR into equally sized Node CIDRs. Has no side effects. */
final class NodeCidrAllocator {
    /** Upstream's node-cidr-mask-size for IPv4: 254 Pods per Node. */
    private static final int NODE_PREFIX = 24;

    private final CidrBlock cluster;

    NodeCidrAllocator(CidrBlock cluster) {
        if (cluster.prefix() > NODE_PREFIX) {
            throw new IllegalArgumentException(
                    "cluster range " + cluster + " is smaller than a node's /" + NODE_PREFIX);
        }
        this.cluster = cluster;
    }

    /** Returns the first free CIDR, or null if all are in use. */
    @Nullable String firstFree(Set<String> taken) {
        for (int i = 0; i < cluster.blocks(NODE_PREFIX); i++) {
            var range = cluster.block(NODE_PREFIX, i).toString();
            if (!taken.contains(range)) {
                return range;
            }
        }
        return null;
    }
}
