package dev.kaptan.controller.garbagecollector;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;

import java.util.List;
import java.util.Map;

/**
 * Decides what the garbage collector does with one object. Reads only its arguments, never the API.
 */
final class GarbageCollectionPlanner {
    private GarbageCollectionPlanner() {}

    /**
     * Returns the next step.
     *
     * @param live the object; writes are conditional on its resourceVersion
     * @param dependents its dependents according to the informer caches
     * @param owners the state of every owner that the object references, by UID
     */
    static GarbageCollectionStep plan(
            OwnerGraphNode live, List<OwnerGraphNode> dependents, Map<String, OwnerState> owners) {
        if (live.isOrphaningDependents()) {
            return new GarbageCollectionStep.OrphanDependents(dependents);
        }
        if (live.isDeletingDependents()) {
            return awaitDependents(live, dependents);
        }
        if (live.deleting()
                || live.owners().isEmpty()
                || owners.containsValue(OwnerState.UNRESOLVABLE)) {
            return new GarbageCollectionStep.Keep();
        }
        return byOwners(live, dependents, owners);
    }

    private static GarbageCollectionStep awaitDependents(
            OwnerGraphNode live, List<OwnerGraphNode> dependents) {
        var blocking = dependents.stream().filter(each -> each.blocks(live.id().uid())).toList();
        if (blocking.isEmpty()) {
            return new GarbageCollectionStep.RemoveFinalizer(OwnerGraphNode.FOREGROUND_FINALIZER);
        }
        return new GarbageCollectionStep.AwaitDependents(
                blocking.stream()
                        .filter(each -> !each.isDeletingDependents())
                        .map(each -> each.id().uid())
                        .toList());
    }

    private static GarbageCollectionStep byOwners(
            OwnerGraphNode live, List<OwnerGraphNode> dependents, Map<String, OwnerState> owners) {
        var solid = ownersInState(live, owners, OwnerState.SOLID);
        if (solid.size() == live.owners().size()) {
            return new GarbageCollectionStep.Keep();
        }
        if (!solid.isEmpty()) {
            return new GarbageCollectionStep.SetOwners(solid);
        }
        boolean awaited = !ownersInState(live, owners, OwnerState.WAITING).isEmpty();
        if (awaited && !dependents.isEmpty()) {
            // If a dependent is also in foreground deletion, ownership may be cyclic. Clear this
            // object's blockOwnerDeletion flags to avoid a deadlock.
            boolean cycle = dependents.stream().anyMatch(OwnerGraphNode::isDeletingDependents);
            return new GarbageCollectionStep.Delete(
                    GarbageCollectionStep.PropagationPolicy.FOREGROUND,
                    cycle ? unblocked(live.owners()) : List.of());
        }
        return new GarbageCollectionStep.Delete(policy(live), List.of());
    }

    private static List<OwnerReference> ownersInState(
            OwnerGraphNode live, Map<String, OwnerState> owners, OwnerState state) {
        return live.owners().stream().filter(owner -> owners.get(owner.getUid()) == state).toList();
    }

    /** Returns the propagation policy that the object's existing finalizers imply. */
    private static GarbageCollectionStep.PropagationPolicy policy(OwnerGraphNode live) {
        if (live.finalizers().contains(OwnerGraphNode.ORPHAN_FINALIZER)) {
            return GarbageCollectionStep.PropagationPolicy.ORPHAN;
        }
        return live.finalizers().contains(OwnerGraphNode.FOREGROUND_FINALIZER)
                ? GarbageCollectionStep.PropagationPolicy.FOREGROUND
                : GarbageCollectionStep.PropagationPolicy.BACKGROUND;
    }

    private static List<OwnerReference> unblocked(List<OwnerReference> owners) {
        return owners.stream()
                .map(owner ->
                        new OwnerReferenceBuilder(owner).withBlockOwnerDeletion(false).build())
                .toList();
    }
}
