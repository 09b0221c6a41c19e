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
 */
public record ClusterSetup(
        int nodes,
        @Nullable Path snapshot,
        List<Manifest> exported,
        List<Manifest> objects,
        Set<String> provided) {

    /**
     * @throws UserException if there would be no node
     */
    public ClusterSetup {
        if (nodes < 1) {
            throw new UserException("--nodes must be at least 1");
        }
    }

    /** Returns whether the cluster is a copy of the user's. */
    public boolean isCopy() {
        return snapshot != null || !exported.isEmpty();
    }

    boolean describesNodes() {
        return Stream.concat(exported.stream(), objects.stream())
                .anyMatch(each -> ObjectRef.of(each.object()).is("Node"));
    }
}
