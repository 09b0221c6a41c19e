package dev.kaptan.api.engine.server.flowcontrol.queueset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel;
import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel.ConcurrencyLimits;
import dev.kaptan.api.engine.endpoints.flowcontrol.PriorityLevel.QueuingConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

class SeatDispatcherTest {

    private static final long MILLI = 1_000_000;

    private static PriorityLevel level(
            String name, int shares, int lendable, QueuingConfig queuing) {
        return new PriorityLevel(name, "", new ConcurrencyLimits(shares, lendable, null, queuing));
    }

    private static SeatDispatcher seats(int total, PriorityLevel... levels) {
        var seats = new SeatDispatcher(total);
        assertThat(seats.configure(List.of(levels), 0)).isEmpty();
        return seats;
    }

    /** Runs 10 ms requests one after another and counts them per flow. */
    private static Map<Long, Integer> served(
            SeatDispatcher seats, List<SeatTicket> running, int steps) {
        var served = new HashMap<Long, Integer>();
        long now = 0;
        for (int i = 0; i < steps; i++) {
            now += 10 * MILLI;
            SeatTicket over = running.removeFirst();
            served.merge(over.flow, 1, Integer::sum);
            running.addAll(seats.leave(over, now));
        }
        return served;
    }

    @Test
    void aLightFlowIsServedWhileAnotherFloodsItsQueues() {
        SeatDispatcher seats = seats(4, level("one", 1, 0, new QueuingConfig(64, 6, 50)));
        var running = new ArrayList<SeatTicket>();
        for (int i = 0; i < 300; i++) {
            SeatTicket ticket = seats.arrive("one", 11, 0);
            if (ticket != null && ticket.mayRun()) {
                running.add(ticket);
            }
        }
        assertThat(running).hasSize(4);
        for (int i = 0; i < 5; i++) {
            assertThat(seats.arrive("one", 7_777_777, 0)).isNotNull();
        }
        assertThat(served(seats, running, 14)).containsEntry(7_777_777L, 5);
    }

    @Test
    void rejectsRequestsWhenTheQueueIsFull() {
        SeatDispatcher seats = seats(1, level("one", 1, 0, new QueuingConfig(1, 1, 2)));
        assertThat(seats.arrive("one", 1, 0).mayRun()).isTrue();
        SeatTicket second = seats.arrive("one", 1, 0);
        assertThat(second.mayRun()).isFalse();
        assertThat(seats.arrive("one", 1, 0)).isNotNull();
        assertThat(seats.arrive("one", 1, 0)).isNull();
        assertThat(seats.leave(second, 0)).isEmpty();
        assertThat(seats.arrive("one", 1, 0)).isNotNull();
    }

    @Test
    void aLevelWithoutQueuesRejectsExcessRequests() {
        SeatDispatcher seats = seats(1, level("one", 1, 0, null));
        SeatTicket first = seats.arrive("one", 1, 0);
        assertThat(seats.arrive("one", 2, 0)).isNull();
        seats.leave(first, 0);
        assertThat(seats.arrive("one", 2, 0).mayRun()).isTrue();
    }

    @Test
    void anIdleLevelLendsAndIsTheFirstToGetItsSeatsBack() {
        var queuing = new QueuingConfig(4, 1, 50);
        SeatDispatcher seats =
                seats(10, level("busy", 1, 0, queuing), level("idle", 1, 60, queuing));
        var busy = new ArrayList<SeatTicket>();
        for (int i = 0; i < 20; i++) {
            busy.add(seats.arrive("busy", i, 0));
        }
        assertThat(busy.stream().filter(SeatTicket::mayRun))
                .as("5 of its own, 3 borrowed")
                .hasSize(8);
        var idle = new ArrayList<SeatTicket>();
        for (int i = 0; i < 3; i++) {
            idle.add(seats.arrive("idle", i, 0));
        }
        assertThat(idle.stream().filter(SeatTicket::mayRun)).as("what it never lends").hasSize(2);
        SeatTicket over = busy.stream().filter(SeatTicket::mayRun).findFirst().orElseThrow();
        assertThat(seats.leave(over, MILLI)).containsExactly(idle.getLast());
    }

    @Test
    void aLevelMayBorrowNoMoreThanItsLimit() {
        var bounded = new PriorityLevel("bounded", "", new ConcurrencyLimits(1, 0, 50, null));
        SeatDispatcher seats = seats(8, bounded, level("idle", 1, 100, null));
        for (int i = 0; i < 6; i++) {
            assertThat(seats.arrive("bounded", i, 0)).isNotNull();
        }
        assertThat(seats.arrive("bounded", 6, 0)).isNull();
    }

    /** Mixes arrivals, completions, cancellations and reconfigurations in random order. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void neverRunsTooManyAndLeavesNoSeatUnused(long seed) {
        var random = new SplittableRandom(seed);
        SeatDispatcher seats = new SeatDispatcher(20);
        seats.configure(randomLevels(random), 0);
        var present = new ArrayList<SeatTicket>();
        for (long now = 0; now < 5_000; now++) {
            int dice = random.nextInt(100);
            if (dice == 0) {
                seats.configure(randomLevels(random), now);
            } else if (dice < 55) {
                var name = "level" + random.nextInt(3);
                SeatTicket ticket = seats.arrive(name, random.nextLong(), now);
                if (ticket != null) {
                    present.add(ticket);
                }
            } else if (!present.isEmpty()) {
                var ticket = present.remove(random.nextInt(present.size()));
                assertThat(seats.leave(ticket, now)).allMatch(SeatTicket::mayRun);
            }
            assertConsistent(seats, present);
        }
        while (!present.isEmpty()) {
            seats.leave(present.removeLast(), 5_000);
        }
        assertThat(seats.levels()).allMatch(level -> level.running() + level.waiting() == 0);
    }

    private static void assertConsistent(SeatDispatcher seats, List<SeatTicket> present) {
        int running = seats.levels().stream().mapToInt(PriorityLevelQueues::running).sum();
        int waiting = seats.levels().stream().mapToInt(PriorityLevelQueues::waiting).sum();
        assertThat(present.stream().filter(SeatTicket::mayRun)).hasSize(running);
        assertThat(present).hasSize(running + waiting);
        int all = seats.levels().stream().mapToInt(PriorityLevelQueues::nominal).sum();
        int taken = seats.levels().stream().mapToInt(PriorityLevelQueues::reservedSeats).sum();
        assertThat(seats.levels())
                .filteredOn(level -> level.waiting() > 0)
                .noneMatch(level -> level.mayRun(taken < all));
    }

    private static List<PriorityLevel> randomLevels(SplittableRandom random) {
        var levels = new ArrayList<PriorityLevel>();
        for (int i = 0; i < 3; i++) {
            var queuing =
                    random.nextInt(4) == 0
                            ? null
                            : new QueuingConfig(1 + random.nextInt(8), 1 + random.nextInt(3), 5);
            levels.add(level("level" + i, random.nextInt(5), random.nextInt(101), queuing));
        }
        return levels;
    }

    @Test
    void handsAreDistinctQueuesAndAllOfThemAreUsed() {
        var random = new SplittableRandom(1);
        var used = new int[64];
        for (int i = 0; i < 10_000; i++) {
            int[] hand = ShuffleShardingDealer.deal(random.nextLong(), 64, 6);
            assertThat(Arrays.stream(hand).distinct()).hasSize(6);
            Arrays.stream(hand).forEach(queue -> used[queue]++);
        }
        assertThat(Arrays.stream(used)).allMatch(times -> times > 700 && times < 1200);
    }
}
