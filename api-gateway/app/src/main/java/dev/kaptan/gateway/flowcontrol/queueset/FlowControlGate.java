package dev.kaptan.gateway.flowcontrol.queueset;

import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.flowcontrol.RequestClassification;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/**
 * Lets the threads of requests run or wait as {@link SeatDispatcher} decides. Thread-safe.
 */
public final class FlowControlGate {

    private static final long FNV_PRIME = 0x100000001b3L;

    private final SeatDispatcher seats;
    private final LongSupplier nanoClock;
    private final long secret;
    private @Nullable FlowControlRules configured;

    /**
     * @param total how many requests may run at a time
     * @param secret keeps clients from choosing names that share the queues of a victim
     */
    public FlowControlGate(int total, LongSupplier nanoClock, long secret) {
        this.seats = new SeatDispatcher(total);
        this.nanoClock = nanoClock;
        this.secret = secret;
    }

    /**
     * A request comes; its ticket says whether it may run at once, else it is to {@link #await}.
     *
     * @param flow is of a level with limits
     * @param rules that the flow is by
     * @return null where it is refused
     */
    public @Nullable SeatTicket arrive(FlowControlRules rules, RequestClassification flow) {
        long hash = hash(flow);
        List<SeatTicket> started = List.of();
        try {
            synchronized (seats) {
                long now = nanoClock.getAsLong();
                if (rules != configured) {
                    started = seats.configure(rules.levels(), now);
                    configured = rules;
                }
                return seats.arrive(flow.level().name(), hash, now);
            }
        } finally {
            wake(started);
        }
    }

    /** FNV-1a over the names, then a finalizer that brings every bit into the hand. */
    private long hash(RequestClassification flow) {
        long hash = mixed(mixed(secret, flow.schema()) * FNV_PRIME, flow.distinguisher());
        hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        return hash ^ (hash >>> 33);
    }

    private static long mixed(long hash, String text) {
        long mixed = hash;
        for (int i = 0; i < text.length(); i++) {
            mixed = (mixed ^ text.charAt(i)) * FNV_PRIME;
        }
        return mixed;
    }

    /**
     * Waits until the ticket's request may run.
     *
     * @return false where that took too long; the ticket is then void
     */
    public boolean await(SeatTicket ticket, long nanos) throws InterruptedException {
        ticket.thread = Thread.currentThread();
        long end = System.nanoTime() + nanos;
        while (!ticket.mayRun()) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                return !leaveWaiting(ticket);
            }
            LockSupport.parkNanos(ticket, left);
            if (Thread.interrupted()) {
                leave(ticket);
                throw new InterruptedException();
            }
        }
        return true;
    }

    /** Whether the ticket was still waiting, and waits no longer. */
    private boolean leaveWaiting(SeatTicket ticket) {
        synchronized (seats) {
            if (ticket.mayRun()) {
                return false;
            }
            seats.leave(ticket, nanoClock.getAsLong());
            return true;
        }
    }

    /** The request is over; calling it again does nothing. */
    public void leave(SeatTicket ticket) {
        List<SeatTicket> started;
        synchronized (seats) {
            started = seats.leave(ticket, nanoClock.getAsLong());
        }
        wake(started);
    }

    private static void wake(List<SeatTicket> started) {
        for (SeatTicket ticket : started) {
            LockSupport.unpark(ticket.thread);
        }
    }

    /** How many requests of a level run now. */
    public int running(String level) {
        return count(level, PriorityLevelQueues::running);
    }

    /** How many requests of a level wait now. */
    public int waiting(String level) {
        return count(level, PriorityLevelQueues::waiting);
    }

    private int count(String level, ToIntFunction<PriorityLevelQueues> what) {
        synchronized (seats) {
            return seats.levels().stream()
                    .filter(each -> each.name.equals(level))
                    .mapToInt(what)
                    .sum();
        }
    }
}
