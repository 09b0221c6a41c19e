package dev.kaptan.controller.directory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Keeps a node that does not answer from holding all workers. */
public final class PerNodeLimiter {
    private final int each;
    private final Map<String, Semaphore> nodes = new ConcurrentHashMap<>();

    /**
     * @param each how many may wait for one node
     */
    public PerNodeLimiter(int each) {
        this.each = each;
    }

    /** False if enough wait for that node already; else {@link #leave} must follow. */
    public boolean enter(String node) {
        return nodes.computeIfAbsent(node, absent -> new Semaphore(each)).tryAcquire();
    }

    public void leave(String node) {
        var turns = nodes.get(node);
        if (turns != null) {
            turns.release();
        }
    }
}
