package dev.kaptan.agent.admission;

/** Why a node does not suit a Pod, in the kubelet's words. */
sealed interface PredicateFailure {
    String reason();

    String message();

    /**
     * Not enough of a resource is left. CPU counts in thousandths, everything else in bytes or
     * whole units.
     */
    record InsufficientResource(String resource, long requested, long used, long capacity) implements PredicateFailure {

        @Override
        public String reason() {
            return "OutOf" + resource;
        }

        @Override
        public String message() {
            return "Node didn't have enough resource: %s, requested: %d, used: %d, capacity: %d"
                    .formatted(resource, requested, used, capacity);
        }

        /** How much others would have to give back. */
        long missing() {
            return requested - (capacity - used);
        }
    }

    /**
     * The node is the wrong one.
     *
     * @param reason upstream's name of the scheduler's plug-in that says the same
     */
    record NodeMismatch(String reason, String why) implements PredicateFailure {

        @Override
        public String message() {
            return "Predicate %s failed: %s".formatted(reason, why);
        }
    }

    /** No node of this kind can run the Pod. */
    record UnsupportedPod(String reason, String message) implements PredicateFailure {}
}
