package dev.kaptan.controller.nodeipam;

import dev.kaptan.helpers.net.Ipv4Cidr;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Splits the cluster CIDR into equally sized Node CIDRs. Has no side effects. */
final class NodeCidrAllocator {
    /** Upstream's node-cidr-mask-size for IPv4: 254 Pods per Node. */
    private static final int NODE_PREFIX = 24;

    private final Ipv4Cidr cluster;

    NodeCidrAllocator(Ipv4Cidr cluster) {
        if (cluster.prefix() > NODE_PREFIX) {
            throw new IllegalArgumentException(
                    "cluster range " + cluster + " is smaller than a node's /" + NODE_PREFIX);
        }
        this.cluster = cluster;
    }

    /** Returns the first free CIDR, or null if all are in use. */
    @Nullable String firstFree(Set<String> taken) {
        for (int i = 0; i < 1 << (NODE_PREFIX - cluster.prefix()); i++) {
            var range =
                    new Ipv4Cidr(cluster.first().plus(i << (32 - NODE_PREFIX)), NODE_PREFIX)
                            .toString();
            if (!taken.contains(range)) {
                return range;
            }
        }
        return null;
    }
}
