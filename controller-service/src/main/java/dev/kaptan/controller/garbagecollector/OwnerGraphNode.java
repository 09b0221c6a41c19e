package dev.kaptan.controller.garbagecollector;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;

import java.util.List;
import java.util.Set;

/**
 * The metadata of an object that the garbage collector needs.
 *
 * @param resourceVersion the precondition of every write, so that a stale informer cache is
 *     harmless
 * @param deleting whether it has a deletion timestamp
 */
record OwnerGraphNode(
        ObjectIdentity id,
        String resourceVersion,
        List<OwnerReference> owners,
        Set<String> finalizers,
        boolean deleting) {
    /** Set by a foreground deletion: the object waits for its dependents to be deleted. */
    static final String FOREGROUND_FINALIZER = "foregroundDeletion";

    /** Set by an orphan deletion: the object's dependents are orphaned first. */
    static final String ORPHAN_FINALIZER = "orphan";

    OwnerGraphNode {
        owners = List.copyOf(owners);
        finalizers = Set.copyOf(finalizers);
    }

    static OwnerGraphNode of(ObjectIdentity id, ObjectMeta metadata) {
        return new OwnerGraphNode(
                id,
                metadata.getResourceVersion(),
                metadata.getOwnerReferences(),
                Set.copyOf(metadata.getFinalizers()),
                isSet(metadata.getDeletionTimestamp()));
    }

    @SuppressWarnings("NullAway") // the fabric8 model is not annotated
    private static boolean isSet(String time) {
        return time != null;
    }

    boolean isDeletingDependents() {
        return deleting && finalizers.contains(FOREGROUND_FINALIZER);
    }

    boolean isOrphaningDependents() {
        return deleting && finalizers.contains(ORPHAN_FINALIZER);
    }

    /** Returns whether this object blocks the foreground deletion of that owner. */
    boolean blocks(String ownerUid) {
        return owners.stream()
                .anyMatch(owner ->
                        owner.getUid().equals(ownerUid)
                                && Boolean.TRUE.equals(owner.getBlockOwnerDeletion()));
    }
}
