package dev.kaptan.controller.garbagecollector;

import io.fabric8.kubernetes.api.model.OwnerReference;

import java.util.List;

/** The garbage collector's next action for an object. */
sealed interface GarbageCollectionStep {
    /** Leaves the object unchanged. */
    record Keep() implements GarbageCollectionStep {}

    /** Enqueues the dependents that block the object's foreground deletion. */
    record AwaitDependents(List<String> uids) implements GarbageCollectionStep {
        public AwaitDependents {
            uids = List.copyOf(uids);
        }
    }

    /** Replaces the object's owner references. */
    record SetOwners(List<OwnerReference> owners) implements GarbageCollectionStep {
        public SetOwners {
            owners = List.copyOf(owners);
        }
    }

    /**
     * Deletes the object.
     *
     * @param unblocked its owner references with blockOwnerDeletion cleared, to be written first;
     *     empty if they need no change
     */
    record Delete(PropagationPolicy policy, List<OwnerReference> unblocked)
            implements GarbageCollectionStep {
        public Delete {
            unblocked = List.copyOf(unblocked);
        }
    }

    /** Removes a garbage collection finalizer. */
    record RemoveFinalizer(String finalizer) implements GarbageCollectionStep {}

    /** Removes the dependents' references to the object, and then its orphan finalizer. */
    record OrphanDependents(List<OwnerGraphNode> dependents) implements GarbageCollectionStep {
        public OrphanDependents {
            dependents = List.copyOf(dependents);
        }
    }

    /** The API's deletion propagation policies. */
    enum PropagationPolicy {
        BACKGROUND("Background"),
        FOREGROUND("Foreground"),
        ORPHAN("Orphan");

        private final String wire;

        PropagationPolicy(String wire) {
            this.wire = wire;
        }

        String wire() {
            return wire;
        }
    }
}
