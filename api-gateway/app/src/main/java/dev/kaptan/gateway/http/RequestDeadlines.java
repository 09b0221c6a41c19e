package dev.kaptan.gateway.http;

import dev.kaptan.api.model.status.ApiException;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Ends requests that take too long, by interrupting their threads. One sweeper looks at all of them
 * every few seconds, as a timer for each would cost more than most requests. It looks earlier for
 * clients that allow less.
 */
public final class RequestDeadlines implements AutoCloseable {

    private static final long SWEEP_NANOS = 2_000_000_000L;

    /** Between two looks, however many clients ask for an early one. */
    private static final long PAUSE_MILLIS = 20;

    private final long limitNanos;
    private final Set<Deadline> pending = ConcurrentHashMap.newKeySet();
    private final Semaphore early = new Semaphore(0);
    private final Thread sweeper;

    public RequestDeadlines(Duration limit) {
        limitNanos = limit.toNanos();
        sweeper = Thread.ofVirtual().name("request-deadlines").start(this::sweep);
    }

    /** Starts the clock of a request on the calling thread; closing stops it. */
    Deadline begin(RequestContext call) {
        var deadline = new Deadline(Thread.currentThread(), System.nanoTime() + limitNanos);
        if (!call.longRunning()) {
            pending.add(deadline);
        }
        return deadline;
    }

    /** Upstream's text. */
    static ApiException passedStatus() {
        return ApiException.timeout("request did not complete within the allotted timeout", 0);
    }

    private void sweep() {
        try {
            while (true) {
                Thread.sleep(PAUSE_MILLIS);
                early.drainPermits();
                long now = System.nanoTime();
                long next = SWEEP_NANOS;
                for (Deadline deadline : pending) {
                    next = Math.min(next, deadline.interruptIfPassed(now));
                }
                early.tryAcquire(next, TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        sweeper.interrupt();
    }

    /** The time limit of one request. */
    final class Deadline implements AutoCloseable {
        private final Thread thread;
        private long atNanos;
        private boolean passed;
        private boolean over;

        Deadline(Thread thread, long atNanos) {
            this.thread = thread;
            this.atNanos = atNanos;
        }

        /** The time that is left, in nanoseconds; endless once it has passed. */
        private synchronized long interruptIfPassed(long now) {
            if (over || passed) {
                return Long.MAX_VALUE;
            }
            long left = atNanos - now;
            if (left > 0) {
                return left;
            }
            passed = true;
            thread.interrupt();
            return Long.MAX_VALUE;
        }

        /** Leaves the request less time, counted from its start. */
        void shorten(Duration allowed) {
            long less = limitNanos - allowed.toNanos();
            if (less > 0) {
                synchronized (this) {
                    atNanos -= less;
                }
                if (allowed.toNanos() < SWEEP_NANOS) {
                    early.release();
                }
            }
        }

        synchronized boolean passed() {
            return passed;
        }

        @Override
        public synchronized void close() {
            over = true;
            pending.remove(this);
            if (passed) {
                Thread.interrupted();
            }
        }
    }
}
