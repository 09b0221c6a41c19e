package dev.kaptan.api.engine.server.flowcontrol.queueset;

import org.jspecify.annotations.Nullable;

/**
 * The flow control state of one request: running, waiting or finished. Only {@link SeatDispatcher}
 * modifies it.
 */
public final class SeatTicket {

    enum TicketState {
        WAITING,
        RUNNING,
        FINISHED
    }

    final PriorityLevelQueues level;

    /** The hash of the request's flow. */
    final long flow;

    FlowQueue queue;
    long startedAt;
    volatile TicketState state = TicketState.WAITING;

    /** The thread to wake when the request may run. */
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
