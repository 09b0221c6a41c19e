package dev.kaptan.gateway.flowcontrol.queueset;

import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel.ConcurrencyLimits;
import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel.QueuingConfig;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The seats and queues of one priority level. Flows are spread over its queues by shuffle sharding
 * (KEP-1040): each chooses among a hand of its own, so that two flows rarely share all of them.
 */
final class PriorityLevelQueues {

    private static final QueuingConfig ONE_QUEUE = new QueuingConfig(1, 1, 1);

    final String name;
    private @Nullable QueuingConfig queuing;
    private FlowQueue[] queues = {};

    /** The seats that are this level's while all levels have enough to do. */
    private int nominal;

    /** Those of them that it never lends. */
    private int guaranteed;

    /** How many it may have together with what others lend. */
    private int most;

    private int running;
    private int waiting;

    /** What the queue had been served whose request ran last. */
    private long served;

    PriorityLevelQueues(String name) {
        this.name = name;
    }

    /** Requests that wait keep waiting, in the new queues. */
    void configure(ConcurrencyLimits limits, int nominal) {
        this.nominal = nominal;
        guaranteed = nominal - Math.round(nominal * limits.lendablePercent() / 100f);
        Integer borrowing = limits.borrowingPercent();
        most =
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
        List<SeatTicket> left = Arrays.stream(queues).flatMap(queue -> queue.waiting.stream()).toList();
        queues = Stream.generate(FlowQueue::new).limit(count).toArray(FlowQueue[]::new);
        for (SeatTicket ticket : left) {
            ticket.queue = queue(ticket.flow);
            ticket.queue.begin(served);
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

    /** The seats that no other level can have now. */
    int taken() {
        return Math.max(running, guaranteed);
    }

    /** Whether one more request may run, given whether any seat is left to those who borrow. */
    boolean mayRun(boolean seatsLeft) {
        return running < guaranteed || (seatsLeft && running < most);
    }

    /** How much of its own it uses: the level with the least is served first. */
    double use() {
        return nominal == 0 ? Double.MAX_VALUE : (double) running / nominal;
    }

    /** The least busy queue of the flow's hand. */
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
        queue.begin(served);
        return new SeatTicket(this, queue, flow);
    }

    /** Whether the ticket may wait; false where it is to be refused. */
    boolean enqueue(SeatTicket ticket) {
        if (queuing == null || ticket.queue.waiting.size() >= queuing.queueLength()) {
            return false;
        }
        ticket.queue.waiting.add(ticket);
        waiting++;
        return true;
    }

    void giveUp(SeatTicket ticket) {
        if (ticket.queue.waiting.remove(ticket)) {
            waiting--;
        }
    }

    void run(SeatTicket ticket, long now) {
        served = Math.max(served, ticket.queue.served());
        ticket.queue.run();
        ticket.startedAt = now;
        ticket.state = SeatTicket.TicketState.RUNNING;
        running++;
    }

    void end(SeatTicket ticket, long now) {
        ticket.queue.end(now - ticket.startedAt);
        running--;
    }

    /** Takes the first ticket of the queue that was served least; one must be waiting. */
    SeatTicket next() {
        FlowQueue least = null;
        for (FlowQueue queue : queues) {
            if (!queue.waiting.isEmpty() && (least == null || queue.served() < least.served())) {
                least = queue;
            }
        }
        if (least == null) {
            throw new IllegalStateException("nothing waits at priority level " + name);
        }
        waiting--;
        return least.waiting.remove();
    }
}
