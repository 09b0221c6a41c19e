package dev.kaptan.agent.plugin;

import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets drivers do one thing at a time to each volume or claim, as their specifications ask. Pods of
 * others never wait.
 */
public final class KeyedMutex {

    private static final class RefCountedLock {
        final ReentrantLock lock = new ReentrantLock();
        int takers;
    }

    public interface LockedOperation {
        void run() throws IOException;
    }

    private final ConcurrentHashMap<String, RefCountedLock> turns = new ConcurrentHashMap<>();

    public void take(String name, LockedOperation work) throws IOException {
        var turn = turns.compute(name, (key, old) -> entered(old == null ? new RefCountedLock() : old));
        turn.lock.lock();
        try {
            work.run();
        } finally {
            turn.lock.unlock();
            turns.computeIfPresent(name, (key, left) -> --left.takers == 0 ? null : left);
        }
    }

    private static RefCountedLock entered(RefCountedLock turn) {
        turn.takers++;
        return turn;
    }
}
