package dev.kaptan.robustness.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Simulates network faults on each direction of each link. A cut direction holds bytes back and
 * delivers them once it is healed.
 */
public final class SimulatedNetwork {

    /** The endpoint name that represents all clients. */
    public static final String CLIENTS = "clients";

    /** The endpoint name of the database. */
    public static final String DATABASE = "database";

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Map<DirectedLink, Long> delays = new HashMap<>();
    private final Set<DirectedLink> cuts = new java.util.HashSet<>();

    public void cut(String from, String to) {
        change(() -> cuts.add(new DirectedLink(from, to)));
    }

    public void delay(String from, String to, long millis) {
        change(() -> delays.put(new DirectedLink(from, to), millis));
    }

    public void heal() {
        change(() -> {
            cuts.clear();
            delays.clear();
        });
    }

    /** Blocks while the link from {@code from} to {@code to} is cut. */
    void awaitDelivery(String from, String to) throws InterruptedException {
        var directedLink = new DirectedLink(from, to);
        long delay;
        lock.lockInterruptibly();
        try {
            while (cuts.contains(directedLink)) {
                changed.await();
            }
            delay = delays.getOrDefault(directedLink, 0L);
        } finally {
            lock.unlock();
        }
        TimeUnit.MILLISECONDS.sleep(delay);
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private record DirectedLink(String from, String to) {}
}
