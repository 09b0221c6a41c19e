package dev.kaptan.plugin.scheduler;

import java.util.List;

/**
 * The cluster during one scheduling cycle, like upstream's {@code SnapshotSharedLister}. Immutable.
 * During preemption, a snapshot lacks the Pods that would be evicted. The scheduler implements this
 * interface, and later releases may add methods.
 */
public interface Snapshot {

    /** Returns all Nodes, as an unmodifiable list. */
    List<? extends NodeInfo> nodes();
}
