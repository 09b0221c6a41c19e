package dev.kaptan.gateway.fairshare;

import java.util.HashMap;
import java.util.Map;

/**
 * Shares a limited amount among users. A user may hold as much as is still free: a single user gets
 * half of it, and later ones always find some. The rule is that of dynamic queue length thresholds
 * (Choudhury and Hahne, IEEE/ACM Transactions on Networking, 1998).
 */
public final class FairShareLimiter {

    private final long total;
    private final Map<String, Long> held = new HashMap<>();
    private long taken;

    public FairShareLimiter(long total) {
        this.total = total;
    }

    /** Whether the user got it; then it is to be {@linkplain #giveBack given back}. */
    public synchronized boolean tryTake(String user, long amount) {
        long free = total - taken;
        if (amount > free || held.getOrDefault(user, 0L) > free) {
            return false;
        }
        taken += amount;
        held.merge(user, amount, Long::sum);
        return true;
    }

    public synchronized void giveBack(String user, long amount) {
        taken -= amount;
        held.computeIfPresent(
                user, (name, own) -> own == amount ? null : Long.valueOf(own - amount));
    }

    /** What all users hold together. */
    public synchronized long taken() {
        return taken;
    }
}
