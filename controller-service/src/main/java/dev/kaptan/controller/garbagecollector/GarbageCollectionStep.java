package dev.kaptan.controller.garbagecollector;

import io.fabric8.kubernetes.api.model.OwnerReference;

import java.util.List;

/** What is done about an object. */
sealed interface GarbageCollectionStep {
    /** It stays as it is. */
    record Keep() implements GarbageCollectionStep {}

    /** These dependents are looked at; it goes when they are gone. */
    record AwaitDependents(List<String> uids) implements GarbageCollectionStep {
        public AwaitDependents {
            uids = List.copyOf(uids);
        }
    }

    /** Its owner references become these. */
    record SetOwners(List<OwnerReference> owners) implements GarbageCollectionStep {
        public SetOwners {
            owners = List.copyOf(owners);
        }
    }

    /**
     * It is deleted.
     *
     * @param unblocked its owner references without any hold on their owners, to be written before,
     *     or empty when they may stay
     */
    record Delete(PropagationPolicy policy, List<OwnerReference> unblocked) implements GarbageCollectionStep {
        public Delete {
            unblocked = List.copyOf(unblocked);
        }
    }

    /** It loses a finalizer that garbage collection set. */
    record RemoveFinalizer(String finalizer) implements GarbageCollectionStep {}

    /** Its dependents lose their references to it, and then it the orphan finalizer. */
    record OrphanDependents(List<OwnerGraphNode> dependents) implements GarbageCollectionStep {
        public OrphanDependents {
            dependents = List.copyOf(dependents);
        }
    }

    /** The propagation policies of the API. */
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
