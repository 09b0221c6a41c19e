package dev.kaptan.controller.directory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Limits concurrent calls per node, so that an unresponsive node cannot block all workers. */
public final class PerNodeConcurrencyLimiter {
    private final int maxPerNode;
    private final Map<String, Semaphore> nodes = new ConcurrentHashMap<>();

    /** Creates a limiter that allows {@code maxPerNode} concurrent calls to each node. */
    public PerNodeConcurrencyLimiter(int maxPerNode) {
        this.maxPerNode = maxPerNode;
    }

    /**
     * Reserves a call to the node, which the caller must {@link #release}. Returns false if the
     * node's limit is reached.
     */
    public boolean tryAcquire(String node) {
        return nodes.computeIfAbsent(node, absent -> new Semaphore(maxPerNode)).tryAcquire();
    }

    public void release(String node) {
        var permits = nodes.get(node);
        if (permits != null) {
            permits.release();
        }
    }
}
