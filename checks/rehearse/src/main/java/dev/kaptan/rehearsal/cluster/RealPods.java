package dev.kaptan.rehearsal.cluster;

import dev.kaptan.cluster.memory.RealNodes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The node on which a rehearsal runs containers, and what they may do.
 *
 * @param volumes the directory that has one for each provisioned volume
 * @param hostAccess whether Pods may have host paths, privileges and the node's namespaces
 * @param egress whether the node has a way to other hosts
 * @param timeout how long Pods may make no progress before they are judged
 * @param online precedes a command that needs the user's network, such as a download
 */
public record RealPods(
        RealNodes node,
        Path volumes,
        BlockedClients blocked,
        boolean hostAccess,
        boolean egress,
        Duration timeout,
        List<String> online) {

    /** Knows the Pods that have tried in vain to reach another host. */
    @FunctionalInterface
    public interface BlockedClients {
        Set<String> addresses() throws InterruptedException;
    }
}
