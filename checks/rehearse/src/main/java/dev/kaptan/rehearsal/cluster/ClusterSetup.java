package dev.kaptan.rehearsal.cluster;

import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.judge.ObjectRef;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the cluster has before the old version is installed.
 *
 * @param nodes their number, unless the objects or the snapshot have Nodes
 * @param snapshot a file of {@code kaptan snapshot export}, or null
 * @param exported the objects of the user's cluster, some of which may be refused
 * @param objects further ones, which must be accepted
 * @param provided the names of what the rest of a GitOps repository creates
 * @param pods null to simulate them
 */
public record ClusterSetup(
        int nodes,
        @Nullable Path snapshot,
        List<Manifest> exported,
        List<Manifest> objects,
        Set<String> provided,
        @Nullable RealPods pods) {

    /**
     * @throws UserException if there would be no node, or simulated ones beside real Pods
     */
    public ClusterSetup {
        if (nodes < 1) {
            throw new UserException("--nodes must be at least 1");
        }
        if (pods != null && (nodes > 1 || snapshot != null || hasNodes(exported, objects))) {
            throw new UserException(
                    "--engine embedded has one node, and starts from no snapshot: leave out"
                            + " --nodes, and the Nodes of --setup and --from");
        }
    }

    /** Returns whether the cluster is a copy of the user's. */
    public boolean isCopy() {
        return snapshot != null || !exported.isEmpty();
    }

    boolean describesNodes() {
        return hasNodes(exported, objects);
    }

    private static boolean hasNodes(List<Manifest> exported, List<Manifest> objects) {
        return Stream.concat(exported.stream(), objects.stream())
                .anyMatch(each -> ObjectRef.of(each.object()).is("Node"));
    }
}
