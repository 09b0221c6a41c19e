package dev.kaptan.agent.admission;

/** The reason a Pod does not fit a node, with the kubelet's message. */
sealed interface PredicateFailure {
    String reason();

    String message();

    /**
     * The node has too little of a resource left. CPU is in millicores, everything else in bytes or
     * whole units.
     */
    record InsufficientResource(String resource, long requested, long used, long capacity)
            implements PredicateFailure {

        @Override
        public String reason() {
            return "OutOf" + resource;
        }

        @Override
        public String message() {
            return "Node didn't have enough resource: %s, requested: %d, used: %d, capacity: %d"
                    .formatted(resource, requested, used, capacity);
        }

        /** Returns the amount that other Pods would have to release. */
        long missing() {
            return requested - (capacity - used);
        }
    }

    /**
     * The Pod does not match this node.
     *
     * @param reason the name of the upstream scheduler plugin that performs the same check
     */
    record NodeMismatch(String reason, String detail) implements PredicateFailure {

        @Override
        public String message() {
            return "Predicate %s failed: %s".formatted(reason, detail);
        }
    }

    /** The Pod requires an operating system or feature that this kind of node lacks. */
    record UnsupportedPod(String reason, String message) implements PredicateFailure {}
}
