package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.server.exchange.RequestContext;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.BlockingIoThreads;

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
final class RequestTimeoutEnforcer implements AutoCloseable {

    private static final long SWEEP_NANOS = 2_000_000_000L;

    /** The minimum interval between two checks of all request deadlines. */
    private static final long PAUSE_MILLIS = 20;

    private final long limitNanos;
    private final Set<Deadline> pending = ConcurrentHashMap.newKeySet();
    private final Semaphore early = new Semaphore(0);
    private final Thread sweeper;

    RequestTimeoutEnforcer(Duration limit) {
        limitNanos = limit.toNanos();
        sweeper = BlockingIoThreads.builder().name("request-deadlines").start(this::sweep);
    }

    /** Starts the timeout for the current thread's request. Closing the result cancels it. */
    Deadline begin(RequestContext requestContext) {
        var deadline = new Deadline();
        if (!requestContext.isLongRunning()) {
            pending.add(deadline);
        }
        return deadline;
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
        private final Thread thread = Thread.currentThread();
        private final long startNanos = System.nanoTime();
        private long allowedNanos = limitNanos;
        private boolean passed;
        private boolean closed;

        /**
         * Interrupts the request if its deadline has passed. Returns the nanoseconds until the
         * deadline, or {@code Long.MAX_VALUE} if it has passed or was cancelled.
         */
        private synchronized long interruptIfPassed(long now) {
            if (closed || passed) {
                return Long.MAX_VALUE;
            }
            long left = allowedNanos - (now - startNanos);
            if (left > 0) {
                return left;
            }
            passed = true;
            thread.interrupt();
            return Long.MAX_VALUE;
        }

        /**
         * Shortens the timeout, measured from the start of the request. Zero or less has no effect.
         */
        void shorten(Duration allowed) {
            if (allowed.isPositive() && allowed.toNanos() < limitNanos) {
                synchronized (this) {
                    allowedNanos = Math.min(allowedNanos, allowed.toNanos());
                }
                if (allowed.toNanos() < SWEEP_NANOS) {
                    early.release();
                }
            }
        }

        /** Returns a timeout in place of a failure that the deadline's interrupt has caused. */
        synchronized Throwable explain(Throwable failure) {
            if (!passed) {
                return failure;
            }
            Thread.interrupted();
            return ApiException.timeout("request did not complete within the allotted timeout", 0);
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
