package dev.kaptan.gateway.fairness;

import org.jspecify.annotations.Nullable;

/** A request's place: it runs, waits, or was refused. Only {@link Seats} changes it. */
public final class Ticket {

    enum State {
        WAITING,
        RUNNING,
        OVER
    }

    final LevelSeats level;

    /** Which flow it is of. */
    final long flow;

    FlowQueue queue;
    long startedAt;
    volatile State state = State.WAITING;

    /** The thread to wake when it may run. */
    volatile @Nullable Thread thread;

    Ticket(LevelSeats level, FlowQueue queue, long flow) {
        this.level = level;
        this.queue = queue;
        this.flow = flow;
    }

    public boolean mayRun() {
        return state == State.RUNNING;
    }
}
