package dev.kaptan.gateway.flowcontrol.queueset;

import org.jspecify.annotations.Nullable;

/**
 * A request's place: it runs, waits, or was refused. Only {@link SeatDispatcher} changes it.
 */
public final class SeatTicket {

    enum TicketState {
        WAITING,
        RUNNING,
        OVER
    }

    final PriorityLevelQueues level;

    /** Which flow it is of. */
    final long flow;

    FlowQueue queue;
    long startedAt;
    volatile TicketState state = TicketState.WAITING;

    /** The thread to wake when it may run. */
    volatile @Nullable Thread thread;

    SeatTicket(PriorityLevelQueues level, FlowQueue queue, long flow) {
        this.level = level;
        this.queue = queue;
        this.flow = flow;
    }

    public boolean mayRun() {
        return state == TicketState.RUNNING;
    }
}
