package dev.kaptan.agent.plugin;

import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Serializes driver operations per volume or claim, as the CSI and DRA specifications require.
 * Operations on different keys never block each other.
 */
public final class KeyedMutex {

    private static final class RefCountedLock {
        final ReentrantLock lock = new ReentrantLock();
        int references;
    }

    public interface LockedOperation {
        void run() throws IOException;
    }

    private final ConcurrentHashMap<String, RefCountedLock> locks = new ConcurrentHashMap<>();

    public void withLock(String name, LockedOperation lockedOperation) throws IOException {
        var entry =
                locks.compute(name, (key, old) -> retain(old == null ? new RefCountedLock() : old));
        entry.lock.lock();
        try {
            lockedOperation.run();
        } finally {
            entry.lock.unlock();
            locks.computeIfPresent(name, (key, left) -> --left.references == 0 ? null : left);
        }
    }

    private static RefCountedLock retain(RefCountedLock entry) {
        entry.references++;
        return entry;
    }
}
