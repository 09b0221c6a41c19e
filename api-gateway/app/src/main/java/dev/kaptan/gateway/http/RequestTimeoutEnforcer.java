package dev.kaptan.gateway.http;

import dev.kaptan.api.model.status.ApiException;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Enforces request timeouts by interrupting request threads. One sweeper thread checks all requests
 * every few seconds, because a timer per request would cost more than most requests do. A client
 * that asks for a shorter timeout triggers an earlier sweep.
 */
public final class RequestTimeoutEnforcer implements AutoCloseable {

    private static final long SWEEP_NANOS = 2_000_000_000L;

    /** The minimum interval between two checks of all request deadlines. */
    private static final long PAUSE_MILLIS = 20;

    private final long limitNanos;
    private final Set<Deadline> pending = ConcurrentHashMap.newKeySet();
    private final Semaphore early = new Semaphore(0);
    private final Thread sweeper;

    public RequestTimeoutEnforcer(Duration limit) {
        limitNanos = limit.toNanos();
        sweeper = Thread.ofVirtual().name("request-deadlines").start(this::sweep);
    }

    /** Starts the timeout for the current thread's request. Closing the result cancels it. */
    Deadline begin(RequestContext requestContext) {
        var deadline = new Deadline(Thread.currentThread(), System.nanoTime() + limitNanos);
        if (!requestContext.isLongRunning()) {
            pending.add(deadline);
        }
        return deadline;
    }

    static ApiException timeoutError() {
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

    /** The deadline of one request. */
    final class Deadline implements AutoCloseable {
        private final Thread thread;
        private long atNanos;
        private boolean passed;
        private boolean closed;

        Deadline(Thread thread, long atNanos) {
            this.thread = thread;
            this.atNanos = atNanos;
        }

        /**
         * Interrupts the request if its deadline has passed. Returns the nanoseconds until the
         * deadline, or {@code Long.MAX_VALUE} if it has passed or was cancelled.
         */
        private synchronized long interruptIfPassed(long now) {
            if (closed || passed) {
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

        /** Shortens the timeout, measured from the start of the request. */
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

        synchronized boolean hasPassed() {
            return passed;
        }

        @Override
        public synchronized void close() {
            closed = true;
            pending.remove(this);
            if (passed) {
                Thread.interrupted();
            }
        }
    }
}
