package dev.kaptan.controller.garbagecollector;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;

import java.util.List;
import java.util.Map;

/** Decides about one object. Pure: reads what was gathered, never the API. */
final class GarbageCollectionPlanner {
    private GarbageCollectionPlanner() {}

    /**
     * What to do.
     *
     * @param live the object; writes are conditional on its version
     * @param dependents as the mirrors show them
     * @param owners the state of every owner that the object refers to, by uid
     */
    static GarbageCollectionStep plan(OwnerGraphNode live, List<OwnerGraphNode> dependents, Map<String, OwnerState> owners) {
        if (live.orphaningDependents()) {
            return new GarbageCollectionStep.OrphanDependents(dependents);
        }
        if (live.deletingDependents()) {
            return awaitDependents(live, dependents);
        }
        if (live.deleting() || live.owners().isEmpty()) {
            return new GarbageCollectionStep.Keep();
        }
        return byOwners(live, dependents, owners);
    }

    private static GarbageCollectionStep awaitDependents(OwnerGraphNode live, List<OwnerGraphNode> dependents) {
        var blocking = dependents.stream().filter(each -> each.blocks(live.id().uid())).toList();
        if (blocking.isEmpty()) {
            return new GarbageCollectionStep.RemoveFinalizer(OwnerGraphNode.FOREGROUND);
        }
        return new GarbageCollectionStep.AwaitDependents(
                blocking.stream()
                        .filter(each -> !each.deletingDependents())
                        .map(each -> each.id().uid())
                        .toList());
    }

    private static GarbageCollectionStep byOwners(OwnerGraphNode live, List<OwnerGraphNode> dependents, Map<String, OwnerState> owners) {
        var solid = having(live, owners, OwnerState.SOLID);
        if (solid.size() == live.owners().size()) {
            return new GarbageCollectionStep.Keep();
        }
        if (!solid.isEmpty()) {
            return new GarbageCollectionStep.SetOwners(solid);
        }
        boolean awaited = !having(live, owners, OwnerState.WAITING).isEmpty();
        if (awaited && !dependents.isEmpty()) {
            // A cycle of foreground deletions would wait for itself: its members stop blocking.
            boolean cycle = dependents.stream().anyMatch(OwnerGraphNode::deletingDependents);
            return new GarbageCollectionStep.Delete(
                    GarbageCollectionStep.PropagationPolicy.FOREGROUND, cycle ? unblocked(live.owners()) : List.of());
        }
        return new GarbageCollectionStep.Delete(policy(live), List.of());
    }

    private static List<OwnerReference> having(
            OwnerGraphNode live, Map<String, OwnerState> owners, OwnerState state) {
        return live.owners().stream().filter(owner -> owners.get(owner.getUid()) == state).toList();
    }

    /** What was asked for in a deletion before, as far as finalizers tell, is kept to. */
    private static GarbageCollectionStep.PropagationPolicy policy(OwnerGraphNode live) {
        if (live.finalizers().contains(OwnerGraphNode.ORPHAN)) {
            return GarbageCollectionStep.PropagationPolicy.ORPHAN;
        }
        return live.finalizers().contains(OwnerGraphNode.FOREGROUND)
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
