package dev.kaptan.api.engine.server.exchange;

import java.util.HashMap;
import java.util.Map;

/**
 * Shares a budget, such as memory, among users. A request is refused if its user already holds more
 * than the remaining free amount, so one user can take only about half of the budget. This is the
 * dynamic queue length threshold rule (Choudhury and Hahne, IEEE/ACM Transactions on Networking,
 * 1998).
 */
public final class FairShareLimiter {

    private final long total;
    private final Map<String, Long> held = new HashMap<>();
    private long inUse;

    public FairShareLimiter(long total) {
        this.total = total;
    }

    /** Tries to acquire an amount. On success, the caller must {@link #release} it. */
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

    /** Returns the total amount that all users hold. */
    public synchronized long inUse() {
        return inUse;
    }
}
