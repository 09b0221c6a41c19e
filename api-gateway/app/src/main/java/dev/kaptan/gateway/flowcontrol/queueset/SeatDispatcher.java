package dev.kaptan.gateway.flowcontrol.queueset;

import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel;
import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel.ConcurrencyLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which requests run at a time. A level always gets the seats that it does not lend; the
 * rest goes to the levels that use the least of their own. Within a level the flow is next that was
 * served least (start-time fair queuing; Goyal, Vin and Cheng, 1996). No seat stays free while a
 * request waits that may have it.
 *
 * <p>Holds no threads and no clock, and is not thread-safe.
 */
final class SeatDispatcher {

    /** What a level gets that was deleted while requests of it are left. */
    private static final ConcurrencyLimits REMAINDER = new ConcurrencyLimits(1, 0, 0, null);

    private final int total;
    private final Map<String, PriorityLevelQueues> levels = new HashMap<>();

    /** The sum of all nominal seats; rounding makes it a few more than the total. */
    private int seats;

    /** The sum of what each level runs or keeps to itself. */
    private int taken;

    private int waiting;

    /**
     * @param total how many requests may run at a time
     */
    SeatDispatcher(int total) {
        this.total = total;
    }

    /**
     * Takes other limits over.
     *
     * @return waiting tickets that run from now on
     */
    List<SeatTicket> configure(List<PriorityLevel> wanted, long now) {
        var limits = new HashMap<String, ConcurrencyLimits>();
        for (PriorityLevel level : wanted) {
            if (level.limits() != null) {
                limits.put(level.name(), level.limits());
            }
        }
        levels.values()
                .removeIf(level ->
                        !limits.containsKey(level.name) && level.running() + level.waiting() == 0);
        levels.keySet().forEach(name -> limits.putIfAbsent(name, REMAINDER));
        long shares = Math.max(1, limits.values().stream().mapToLong(ConcurrencyLimits::shares).sum());
        limits.forEach((name, each) ->
                levels.computeIfAbsent(name, PriorityLevelQueues::new)
                        .configure(each, nominal(each.shares(), shares)));
        seats = levels.values().stream().mapToInt(PriorityLevelQueues::nominal).sum();
        taken = levels.values().stream().mapToInt(PriorityLevelQueues::taken).sum();
        return next(now);
    }

    private int nominal(long own, long all) {
        return (int) Math.ceilDiv(total * own, all);
    }

    /**
     * A request comes.
     *
     * @return null where it is refused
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
        int before = ticket.level.taken();
        ticket.level.run(ticket, now);
        taken += ticket.level.taken() - before;
    }

    /**
     * A request is over, or does not want to wait any longer.
     *
     * @return waiting tickets that run from now on
     */
    List<SeatTicket> leave(SeatTicket ticket, long now) {
        switch (ticket.state) {
            case OVER -> {}
            case WAITING -> {
                ticket.level.giveUp(ticket);
                waiting--;
            }
            case RUNNING -> {
                int before = ticket.level.taken();
                ticket.level.end(ticket, now);
                taken += ticket.level.taken() - before;
            }
        }
        ticket.state = SeatTicket.TicketState.OVER;
        return next(now);
    }

    private List<SeatTicket> next(long now) {
        if (waiting == 0) {
            return List.of();
        }
        var started = new ArrayList<SeatTicket>();
        PriorityLevelQueues level = neediest();
        while (level != null) {
            SeatTicket ticket = level.next();
            waiting--;
            run(ticket, now);
            started.add(ticket);
            level = neediest();
        }
        return started;
    }

    private @Nullable PriorityLevelQueues neediest() {
        PriorityLevelQueues neediest = null;
        for (PriorityLevelQueues level : levels.values()) {
            if (level.waiting() > 0
                    && level.mayRun(taken < seats)
                    && (neediest == null || level.use() < neediest.use())) {
                neediest = level;
            }
        }
        return neediest;
    }

    Collection<PriorityLevelQueues> levels() {
        return levels.values();
    }
}
