package dev.kaptan.state.node;

/**
 * Counts observed leader changes, including the first leader, as etcd does. Polling once a second
 * is enough because an election takes longer.
 */
final class LeaderChangeCounter {

    private volatile long count;
    private long leader;

    long count() {
        return count;
    }

    /** Records the current leader. Must not be called concurrently. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    void observe(long currentLeader) {
        if (currentLeader != 0 && currentLeader != leader) {
            leader = currentLeader;
            count++;
        }
    }
}
