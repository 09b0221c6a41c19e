package dev.kaptan.gateway.fairshare;

import java.util.HashMap;
import java.util.Map;

/**
 * Shares a budget, such as memory, among users. A user who already holds more than is still free is
 * refused, so one user gets about half and some is left for others. This is the dynamic queue
 * length threshold rule (Choudhury and Hahne, IEEE/ACM Transactions on Networking, 1998).
 */
public final class FairShareLimiter {

    private final long total;
    private final Map<String, Long> held = new HashMap<>();
    private long inUse;

    public FairShareLimiter(long total) {
        this.total = total;
    }

    /**
     * Returns whether the amount was granted, in which case it must be {@linkplain #release
     * released}.
     */
    public synchronized boolean tryAcquire(String user, long amount) {
        long free = total - inUse;
        if (amount > free || held.getOrDefault(user, 0L) > free) {
            return false;
        }
        inUse += amount;
        held.merge(user, amount, Long::sum);
        return true;
    }

    public synchronized void release(String user, long amount) {
        inUse -= amount;
        held.computeIfPresent(
                user, (name, own) -> own == amount ? null : Long.valueOf(own - amount));
    }

    /** Returns the total that all users hold. */
    public synchronized long inUse() {
        return inUse;
    }
}
