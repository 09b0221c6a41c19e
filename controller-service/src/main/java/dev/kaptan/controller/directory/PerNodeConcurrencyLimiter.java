package dev.kaptan.controller.directory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Limits concurrent calls per node, so that an unresponsive node cannot block all workers. */
public final class PerNodeConcurrencyLimiter {
    private final int maxPerNode;
    private final Map<String, Semaphore> nodes = new ConcurrentHashMap<>();

    /**
     * @param maxPerNode the maximum number of concurrent calls to one node
     */
    public PerNodeConcurrencyLimiter(int maxPerNode) {
        this.maxPerNode = maxPerNode;
    }

    /**
     * Returns false if the node's limit is reached; otherwise the caller must call {@link
     * #release}.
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
