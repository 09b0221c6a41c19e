package dev.kaptan.api.engine.server.flowcontrol.queueset;

import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.flowcontrol.RequestClassification;
import dev.kaptan.helpers.time.Deadline;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/** Admits or blocks request threads as {@link SeatDispatcher} decides. Thread-safe. */
public final class FlowControlGate {

    private static final long FNV_PRIME = 0x100000001b3L;

    private final SeatDispatcher seats;
    private final LongSupplier nanoClock;
    private final long secret;
    private @Nullable FlowControlRules configured;

    /**
     * Creates a gate.
     *
     * @param total the maximum number of concurrent requests
     * @param secret a hash seed that stops clients from choosing names that share a victim's queues
     */
    public FlowControlGate(int total, LongSupplier nanoClock, long secret) {
        this.seats = new SeatDispatcher(total);
        this.nanoClock = nanoClock;
        this.secret = secret;
    }

    /**
     * Registers a request. If its ticket may not run immediately, the caller must {@link #await}
     * it.
     *
     * @param requestClassification the request's flow, whose priority level must not be exempt
     * @param rules the rules that classified the flow
     * @return null if the request is rejected
     */
    public @Nullable SeatTicket arrive(
            FlowControlRules rules, RequestClassification requestClassification) {
        long hash = hash(requestClassification);
        List<SeatTicket> started = List.of();
        try {
            synchronized (seats) {
                long now = nanoClock.getAsLong();
                started = configure(rules, now);
                return seats.arrive(requestClassification.level().name(), hash, now);
            }
        } finally {
            wake(started);
        }
    }

    /**
     * Hashes the flow's schema and distinguisher with FNV-1a. A final mixing step makes every bit
     * affect which queues shuffle sharding picks.
     */
    private long hash(RequestClassification requestClassification) {
        long hash =
                mixed(
                        mixed(secret, requestClassification.schema()) * FNV_PRIME,
                        requestClassification.distinguisher());
        hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        return hash ^ (hash >>> 33);
    }

    private List<SeatTicket> configure(FlowControlRules rules, long now) {
        if (rules == configured) {
            return List.of();
        }
        configured = rules;
        return seats.configure(rules.levels(), now);
    }

    /** Applies the rules and returns the nominal seats of a priority level; 0 if it is exempt. */
    public int nominalSeats(FlowControlRules rules, String level) {
        List<SeatTicket> started;
        synchronized (seats) {
            started = configure(rules, nanoClock.getAsLong());
        }
        wake(started);
        return count(level, PriorityLevelQueues::nominal);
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
     * @return false on timeout, which invalidates the ticket
     */
    public boolean await(SeatTicket ticket, long nanos) throws InterruptedException {
        ticket.thread = Thread.currentThread();
        var deadline = Deadline.in(Duration.ofNanos(nanos));
        while (!ticket.mayRun()) {
            long left = deadline.remaining().toNanos();
            if (left <= 0) {
                return !cancelIfWaiting(ticket);
            }
            LockSupport.parkNanos(ticket, left);
            if (Thread.interrupted()) {
                release(ticket);
                throw new InterruptedException();
            }
        }
        return true;
    }

    /** Dequeues the ticket and returns whether it was still waiting. */
    private boolean cancelIfWaiting(SeatTicket ticket) {
        synchronized (seats) {
            if (ticket.mayRun()) {
                return false;
            }
            seats.leave(ticket, nanoClock.getAsLong());
            return true;
        }
    }

    /** Releases the ticket of a finished request. Idempotent. */
    public void release(SeatTicket ticket) {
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

    /** Returns the number of executing requests of a priority level. */
    public int running(String level) {
        return count(level, PriorityLevelQueues::running);
    }

    /** Returns the number of queued requests of a priority level. */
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
