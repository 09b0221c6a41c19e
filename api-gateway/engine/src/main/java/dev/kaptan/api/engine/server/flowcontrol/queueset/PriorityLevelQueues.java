package dev.kaptan.api.engine.server.flowcontrol.queueset;

import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel.ConcurrencyLimits;
import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel.QueuingConfig;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The seats and queues of one priority level. Flows are spread over the queues by shuffle sharding
 * (KEP-1040): each flow uses only its own subset of the queues (its hand), so two flows rarely
 * share all their queues.
 */
final class PriorityLevelQueues {

    private static final QueuingConfig ONE_QUEUE = new QueuingConfig(1, 1, 1);

    final String name;
    private @Nullable QueuingConfig queuing;
    private FlowQueue[] queues = {};

    /** The number of seats that this level gets when all levels are busy. */
    private int nominal;

    /** The nominal seats that the level never lends. */
    private int guaranteed;

    /** The maximum number of seats, including borrowed ones. */
    private int maxSeats;

    private int running;
    private int waiting;

    /** The service time of the queue whose request was dispatched last. */
    private long virtualTime;

    PriorityLevelQueues(String name) {
        this.name = name;
    }

    /** Applies new limits. Waiting requests move to the new queues. */
    void configure(ConcurrencyLimits limits, int nominal) {
        this.nominal = nominal;
        guaranteed = nominal - Math.round(nominal * limits.lendablePercent() / 100f);
        Integer borrowing = limits.borrowingPercent();
        maxSeats =
                borrowing == null
                        ? Integer.MAX_VALUE
                        : Math.clamp(nominal * (100L + borrowing) / 100, 0, Integer.MAX_VALUE);
        QueuingConfig old = queuing;
        queuing = limits.queuing();
        if (queues.length == 0 || !Objects.equals(old, queuing)) {
            replaceQueues(queuing == null ? 1 : queuing.queues());
        }
    }

    private void replaceQueues(int count) {
        List<SeatTicket> left =
                Arrays.stream(queues).flatMap(queue -> queue.waiting.stream()).toList();
        queues = Stream.generate(FlowQueue::new).limit(count).toArray(FlowQueue[]::new);
        for (SeatTicket ticket : left) {
            ticket.queue = queue(ticket.flow);
            ticket.queue.syncVirtualTime(virtualTime);
            ticket.queue.waiting.add(ticket);
        }
    }

    int nominal() {
        return nominal;
    }

    int running() {
        return running;
    }

    int waiting() {
        return waiting;
    }

    /** Returns the number of seats that are currently unavailable to other levels. */
    int reservedSeats() {
        return Math.max(running, guaranteed);
    }

    /** Returns whether another request may run, given whether any seats are left to borrow. */
    boolean mayRun(boolean seatsLeft) {
        return running < guaranteed || (seatsLeft && running < maxSeats);
    }

    /** Returns the fraction of nominal seats in use. The least utilized level goes first. */
    double utilization() {
        return nominal == 0 ? Double.MAX_VALUE : (double) running / nominal;
    }

    /** Returns the least loaded queue in the flow's hand. */
    FlowQueue queue(long flow) {
        QueuingConfig dealt = queuing == null ? ONE_QUEUE : queuing;
        int[] hand = ShuffleShardingDealer.deal(flow, queues.length, dealt.handSize());
        FlowQueue best = queues[hand[0]];
        for (int i = 1; i < hand.length; i++) {
            FlowQueue other = queues[hand[i]];
            if (other.load() < best.load()) {
                best = other;
            }
        }
        return best;
    }

    SeatTicket arrive(long flow) {
        FlowQueue queue = queue(flow);
        queue.syncVirtualTime(virtualTime);
        return new SeatTicket(this, queue, flow);
    }

    /** Queues the ticket. Returns false if the request must be rejected. */
    boolean enqueue(SeatTicket ticket) {
        if (queuing == null || ticket.queue.waiting.size() >= queuing.queueLength()) {
            return false;
        }
        ticket.queue.waiting.add(ticket);
        waiting++;
        return true;
    }

    void dequeue(SeatTicket ticket) {
        if (ticket.queue.waiting.remove(ticket)) {
            waiting--;
        }
    }

    void run(SeatTicket ticket, long now) {
        virtualTime = Math.max(virtualTime, ticket.queue.serviceNanos());
        ticket.queue.run();
        ticket.startedAt = now;
        ticket.state = SeatTicket.TicketState.RUNNING;
        running++;
    }

    void end(SeatTicket ticket, long now) {
        ticket.queue.end(now - ticket.startedAt);
        running--;
    }

    /** Dequeues the first ticket of the least served queue. At least one ticket must be waiting. */
    SeatTicket next() {
        FlowQueue least = null;
        for (FlowQueue queue : queues) {
            if (!queue.waiting.isEmpty()
                    && (least == null || queue.serviceNanos() < least.serviceNanos())) {
                least = queue;
            }
        }
        if (least == null) {
            throw new IllegalStateException("no request is queued at priority level " + name);
        }
        waiting--;
        return least.waiting.remove();
    }
}
