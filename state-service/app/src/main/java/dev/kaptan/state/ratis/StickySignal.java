package dev.kaptan.state.ratis;

import org.apache.ratis.util.AwaitForSignal;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a signal that arrives while no thread waits. Ratis' own signal is lost then, which delays
 * an entry until the next heartbeat if it is appended between the check for entries and the wait.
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
