package dev.kaptan.api.engine.extension.crd;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Tracks the store revision up to which this server serves CRDs, and lets requests wait for it. */
final class ServedCrdRevisionTracker {

    private long revision;

    synchronized void advance(long served) {
        revision = Math.max(revision, served);
        notifyAll();
    }

    /** Returns false if the revision is not served within the timeout. */
    synchronized boolean await(long desired, Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toNanos(); revision < desired; left = end - System.nanoTime()) {
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }
}
