package dev.kaptan.agent.plugin;

import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets drivers do one thing at a time to each volume or claim, as their specifications ask. Pods of
 * others never wait.
 */
public final class Turns {

    private static final class Turn {
        final ReentrantLock lock = new ReentrantLock();
        int takers;
    }

    public interface Work {
        void run() throws IOException;
    }

    private final ConcurrentHashMap<String, Turn> turns = new ConcurrentHashMap<>();

    public void take(String name, Work work) throws IOException {
        var turn = turns.compute(name, (key, old) -> entered(old == null ? new Turn() : old));
        turn.lock.lock();
        try {
            work.run();
        } finally {
            turn.lock.unlock();
            turns.computeIfPresent(name, (key, left) -> --left.takers == 0 ? null : left);
        }
    }

    private static Turn entered(Turn turn) {
        turn.takers++;
        return turn;
    }
}
