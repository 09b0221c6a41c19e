package dev.kaptan.state.ratis;

import org.apache.ratis.util.AwaitForSignal;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Wakes the thread that sends entries to a follower, even if the signal arrives before that thread
 * starts waiting. Ratis' own signal is lost in that case, which delays the entry until the next
 * heartbeat.
 */
final class StickySignal extends AwaitForSignal {

    private final Semaphore signals = new Semaphore(0);

    StickySignal() {
        super("entries or commits");
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        boolean signalled = signals.tryAcquire(Math.max(0, time), unit);
        signals.drainPermits();
        return signalled;
    }

    @Override
    public void signal() {
        if (signals.availablePermits() == 0) {
            signals.release();
        }
    }
}
