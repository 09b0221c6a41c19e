package dev.kaptan.service.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

class CoalescedCallTest {

    private final List<CompletableFuture<Long>> calls = new ArrayList<>();
    private final CoalescedCall<Long> coalesced =
            CoalescedCall.ofAsync(() -> {
                var call = new CompletableFuture<Long>();
                calls.add(call);
                return call;
            });

    @Test
    void callersThatArriveDuringACallShareTheNext() {
        var first = coalesced.join();
        var second = coalesced.join();
        var third = coalesced.join();
        assertThat(calls).hasSize(1);

        calls.getFirst().complete(1L);
        assertThat(first).isCompletedWithValue(1L);
        assertThat(second).isNotDone();
        assertThat(calls).hasSize(2);

        calls.getLast().complete(2L);
        assertThat(second).isCompletedWithValue(2L);
        assertThat(third).isCompletedWithValue(2L);
        assertThat(calls).hasSize(2);
    }

    @Test
    void aFailureReachesOnlyTheCallersOfThatCall() {
        var first = coalesced.join();
        var second = coalesced.join();

        calls.getFirst().completeExceptionally(new CompletionException(new CallFailedException()));
        assertThat(first.exceptionNow()).isInstanceOf(CallFailedException.class);
        assertThat(second).isNotDone();

        calls.getLast().complete(2L);
        assertThat(second).isCompletedWithValue(2L);
    }

    @Test
    void aCallThatThrowsFailsItsCallersAndNotTheNext() {
        var attempts = new AtomicInteger();
        var call =
                CoalescedCall.ofBlocking(() -> {
                    if (attempts.incrementAndGet() == 1) {
                        throw new CallFailedException();
                    }
                    return attempts.get();
                });
        assertThatThrownBy(call::get).isInstanceOf(CallFailedException.class);
        assertThat(call.get()).isEqualTo(2);
    }

    /** Each call returns its sequence number, which shows when it started. */
    @Test
    void neverReturnsTheResultOfAnEarlierCall() {
        long seed = Long.getLong("kaptan.seed", System.nanoTime());
        var random = new SplittableRandom(seed);
        record Joined(CompletableFuture<Long> response, int latestBefore) {}
        var joined = new ArrayList<Joined>();
        for (int step = 0; step < 2_000; step++) {
            int latest = calls.size() - 1;
            if (random.nextInt(3) > 0) {
                joined.add(new Joined(coalesced.join(), latest));
            } else if (latest >= 0) {
                calls.get(latest).complete((long) latest);
            }
            assertThat(calls.stream().filter(each -> !each.isDone()).count())
                    .as("seed %d, step %d", seed, step)
                    .isLessThanOrEqualTo(1);
        }
        while (!calls.getLast().isDone()) {
            calls.getLast().complete(calls.size() - 1L);
        }
        assertThat(joined)
                .as("seed %d", seed)
                .allSatisfy(each ->
                        assertThat(each.response().resultNow()).isGreaterThan(each.latestBefore()));
    }

    @Test
    void blockingCallsNeverOverlapOrReturnStaleResults() throws Exception {
        var clock = new AtomicInteger();
        var running = new AtomicInteger();
        var overlaps = new AtomicInteger();
        var call =
                CoalescedCall.ofBlocking(() -> {
                    overlaps.addAndGet(running.getAndIncrement());
                    int begun = clock.incrementAndGet();
                    Thread.yield();
                    running.decrementAndGet();
                    return begun;
                });
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var late = new ArrayList<Future<Boolean>>();
            for (int caller = 0; caller < 200; caller++) {
                late.add(
                        threads.submit(() -> {
                            boolean old = false;
                            for (int time = 0; time < 50; time++) {
                                int before = clock.get();
                                old |= call.get() <= before;
                            }
                            return old;
                        }));
            }
            for (var each : late) {
                assertThat(each.get()).isFalse();
            }
        }
        assertThat(overlaps).hasValue(0);
    }

    private static final class CallFailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
