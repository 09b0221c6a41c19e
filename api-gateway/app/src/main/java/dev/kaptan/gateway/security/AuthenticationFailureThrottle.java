package dev.kaptan.gateway.security;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Slows down clients that fail to sign in: the more failures came from an address lately, the later
 * the next one is answered. Only failures wait. Clients with sound credentials notice nothing, even
 * behind the same address.
 */
final class AuthenticationFailureThrottle {

    /** Failures that are answered at once; one of them is forgiven each second. */
    private static final int FREE = 10;

    private static final long STEP_MILLIS = 100;
    private static final long LONGEST_MILLIS = 1000;

    /** Further failures are answered at once: each that waits holds its connection. */
    private static final int MOST_WAITING = 1000;

    private static final int MOST_ADDRESSES = 10_000;

    /** Sleeps; a test need not. */
    @FunctionalInterface
    interface Sleeper {
        void sleep(long millis) throws InterruptedException;
    }

    private record FailureCount(long count, long lastSecond) {}

    private final LongSupplier nanoClock;
    private final Sleeper pause;
    private final Semaphore places = new Semaphore(MOST_WAITING);
    private final Map<String, FailureCount> recent =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, FailureCount> eldest) {
                    return size() > MOST_ADDRESSES;
                }
            };

    AuthenticationFailureThrottle(LongSupplier nanoClock, Sleeper pause) {
        this.nanoClock = nanoClock;
        this.pause = pause;
    }

    /**
     * Returns when the client may hear of its failure.
     *
     * @param address of the client, in numbers
     */
    void await(String address) {
        long millis = delay(network(address));
        if (millis == 0 || !places.tryAcquire()) {
            return;
        }
        try {
            pause.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            places.release();
        }
    }

    private synchronized long delay(String network) {
        long now = TimeUnit.NANOSECONDS.toSeconds(nanoClock.getAsLong());
        FailureCount before = recent.getOrDefault(network, new FailureCount(0, now));
        long left = Math.max(0, before.count() - (now - before.lastSecond()));
        recent.put(network, new FailureCount(left + 1, now));
        return Math.clamp((left + 1 - FREE) * STEP_MILLIS, 0, LONGEST_MILLIS);
    }

    /** Whoever has one IPv6 address has the 2^64 of its network (RFC 6177). */
    private static String network(String address) {
        String[] groups = address.replaceAll("[\\[\\]]", "").split(":", -1);
        return groups.length < 8
                ? address
                : String.join(":", groups[0], groups[1], groups[2], groups[3]);
    }
}
