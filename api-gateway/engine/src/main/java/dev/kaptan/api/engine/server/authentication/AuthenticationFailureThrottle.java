package dev.kaptan.api.engine.server.authentication;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Delays responses to failed authentications: the more recent failures an address has, the longer
 * the delay. Clients with valid credentials are never delayed, even behind the same address.
 */
final class AuthenticationFailureThrottle {

    /** The number of failures before delays start. An address's count drops by one a second. */
    private static final int UNDELAYED_FAILURES = 10;

    private static final long STEP_MILLIS = 100;
    private static final long MAX_DELAY_MILLIS = 1000;

    /**
     * The maximum number of responses that are delayed at once, because each holds a connection.
     */
    private static final int MAX_WAITING = 1000;

    private static final int MAX_ADDRESSES = 10_000;

    /** An abstraction of {@code Thread.sleep} for tests. */
    @FunctionalInterface
    interface Sleeper {
        void sleep(long millis) throws InterruptedException;
    }

    private record FailureCount(long count, long lastSecond) {}

    private final LongSupplier nanoClock;
    private final Sleeper sleeper;
    private final Semaphore permits = new Semaphore(MAX_WAITING);
    private final Map<String, FailureCount> recent =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, FailureCount> eldest) {
                    return size() > MAX_ADDRESSES;
                }
            };

    AuthenticationFailureThrottle(LongSupplier nanoClock, Sleeper sleeper) {
        this.nanoClock = nanoClock;
        this.sleeper = sleeper;
    }

    /**
     * Blocks until the failure may be reported to the client.
     *
     * @param address the client's numeric IP address
     */
    void await(String address) {
        long millis = delay(network(address));
        if (millis == 0 || !permits.tryAcquire()) {
            return;
        }
        try {
            sleeper.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            permits.release();
        }
    }

    private synchronized long delay(String network) {
        long now = TimeUnit.NANOSECONDS.toSeconds(nanoClock.getAsLong());
        FailureCount before = recent.getOrDefault(network, new FailureCount(0, now));
        long left = Math.max(0, before.count() - (now - before.lastSecond()));
        recent.put(network, new FailureCount(left + 1, now));
        return Math.clamp((left + 1 - UNDELAYED_FAILURES) * STEP_MILLIS, 0, MAX_DELAY_MILLIS);
    }

    /**
     * Returns the key to count failures under: the address, or its /64 network for IPv6, because
     * one client controls that whole network (RFC 6177).
     */
    private static String network(String address) {
        String[] groups = address.replaceAll("[\\[\\]]", "").split(":", -1);
        return groups.length < 8
                ? address
                : String.join(":", groups[0], groups[1], groups[2], groups[3]);
    }
}
