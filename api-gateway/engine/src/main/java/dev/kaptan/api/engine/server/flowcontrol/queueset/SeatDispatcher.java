package dev.kaptan.api.engine.server.flowcontrol.queueset;

import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel;
import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel.ConcurrencyLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which requests run concurrently. A priority level always gets the seats that it does not
 * lend, and the rest go to the least utilized levels. Within a level, the least served flow goes
 * next (start-time fair queuing; Goyal, Vin and Cheng, 1996). No seat stays free while an eligible
 * request waits.
 *
 * <p>Has no threads and no clock, and is not thread-safe.
 */
final class SeatDispatcher {

    /** The limits of a deleted priority level that still has requests. */
    private static final ConcurrencyLimits DELETED_LEVEL_LIMITS =
            new ConcurrencyLimits(1, 0, 0, null);

    private final int total;
    private final Map<String, PriorityLevelQueues> levels = new HashMap<>();

    /** The sum of all levels' nominal seats. Rounding makes it slightly exceed the limit. */
    private int seats;

    /** The sum of the seats that each level uses or reserves. */
    private int taken;

    private int waiting;

    /** Creates a dispatcher that runs up to {@code total} requests concurrently. */
    SeatDispatcher(int total) {
        this.total = total;
    }

    /**
     * Applies new priority level limits.
     *
     * @return the waiting tickets that may now run
     */
    List<SeatTicket> configure(List<PriorityLevel> desired, long now) {
        var limits = new HashMap<String, ConcurrencyLimits>();
        for (PriorityLevel level : desired) {
            if (level.limits() != null) {
                limits.put(level.name(), level.limits());
            }
        }
        levels.values()
                .removeIf(level ->
                        !limits.containsKey(level.name) && level.running() + level.waiting() == 0);
        levels.keySet().forEach(name -> limits.putIfAbsent(name, DELETED_LEVEL_LIMITS));
        long shares =
                Math.max(1, limits.values().stream().mapToLong(ConcurrencyLimits::shares).sum());
        limits.forEach((name, each) ->
                levels.computeIfAbsent(name, PriorityLevelQueues::new)
                        .configure(each, nominal(each.shares(), shares)));
        seats = levels.values().stream().mapToInt(PriorityLevelQueues::nominal).sum();
        taken = levels.values().stream().mapToInt(PriorityLevelQueues::reservedSeats).sum();
        return dispatch(now);
    }

    private int nominal(long own, long all) {
        return (int) Math.ceilDiv(total * own, all);
    }

    /**
     * Registers a new request.
     *
     * @return null if it is rejected
     */
    @Nullable SeatTicket arrive(String levelName, long flow, long now) {
        PriorityLevelQueues level = levels.get(levelName);
        if (level == null) {
            throw new IllegalStateException("no priority level " + levelName);
        }
        SeatTicket ticket = level.arrive(flow);
        if (level.waiting() == 0 && level.mayRun(taken < seats)) {
            run(ticket, now);
            return ticket;
        }
        if (!level.enqueue(ticket)) {
            return null;
        }
        waiting++;
        return ticket;
    }

    private void run(SeatTicket ticket, long now) {
        int before = ticket.level.reservedSeats();
        ticket.level.run(ticket, now);
        taken += ticket.level.reservedSeats() - before;
    }

    /**
     * Removes a request that has finished or stopped waiting.
     *
     * @return the waiting tickets that may now run
     */
    List<SeatTicket> leave(SeatTicket ticket, long now) {
        switch (ticket.state) {
            case FINISHED -> {}
            case WAITING -> {
                ticket.level.dequeue(ticket);
                waiting--;
            }
            case RUNNING -> {
                int before = ticket.level.reservedSeats();
                ticket.level.end(ticket, now);
                taken += ticket.level.reservedSeats() - before;
            }
        }
        ticket.state = SeatTicket.TicketState.FINISHED;
        return dispatch(now);
    }

    private List<SeatTicket> dispatch(long now) {
        if (waiting == 0) {
            return List.of();
        }
        var started = new ArrayList<SeatTicket>();
        PriorityLevelQueues level = leastUtilized();
        while (level != null) {
            SeatTicket ticket = level.next();
            waiting--;
            run(ticket, now);
            started.add(ticket);
            level = leastUtilized();
        }
        return started;
    }

    private @Nullable PriorityLevelQueues leastUtilized() {
        PriorityLevelQueues neediest = null;
        for (PriorityLevelQueues level : levels.values()) {
            if (level.waiting() > 0
                    && level.mayRun(taken < seats)
                    && (neediest == null || level.utilization() < neediest.utilization())) {
                neediest = level;
            }
        }
        return neediest;
    }

    Collection<PriorityLevelQueues> levels() {
        return levels.values();
    }
}
