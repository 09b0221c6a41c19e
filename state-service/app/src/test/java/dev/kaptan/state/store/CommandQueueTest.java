package dev.kaptan.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.mvcc.CommandResult;
import dev.kaptan.state.mvcc.StoreCommand;

import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Uses a log and an executor that the test drives manually. */
class CommandQueueTest {

    private record SubmittedEntry(int commands, CompletableFuture<List<CommandOutcome>> response) {
        void succeed() {
            response.complete(
                    LongStream.range(0, commands)
                            .<CommandOutcome>mapToObj(i ->
                                    new CommandOutcome.Succeeded(i, new CommandResult.Announced()))
                            .toList());
        }
    }

    private final List<SubmittedEntry> log = new ArrayList<>();
    private final Queue<Runnable> later = new ArrayDeque<>();
    private final CommandStats commandStats = new CommandStats();
    private boolean closing;
    private long now;
    private final CommandQueue queue =
            new CommandQueue(this::take, 2, this::runLater, commandStats, () -> now);

    private CompletableFuture<List<CommandOutcome>> take(byte[] entry) {
        var submitted =
                new SubmittedEntry(
                        CommandBatchCodec.decode(entry).size(), new CompletableFuture<>());
        log.add(submitted);
        return submitted.response();
    }

    private void runLater(Runnable work) {
        if (closing) {
            throw new RejectedExecutionException();
        }
        later.add(work);
    }

    private void runAll() {
        for (var work = later.poll(); work != null; work = later.poll()) {
            work.run();
        }
    }

    private CompletableFuture<CommandOutcome> submit() {
        return queue.submit(new StoreCommand.Compact(1));
    }

    private List<CompletableFuture<CommandOutcome>> submit(int commands) {
        return IntStream.range(0, commands).mapToObj(i -> submit()).toList();
    }

    @Test
    void aSingleClientCausesNoThreadSwitch() {
        for (int i = 0; i < 5; i++) {
            var outcome = submit();
            assertThat(log.getLast().commands()).isEqualTo(1);
            log.getLast().succeed();
            assertThat(outcome).isDone();
            assertThat(later).isEmpty();
        }
        assertThat(commandStats.pending()).isZero();
    }

    @Test
    void aLogThatAppendsInTurnGetsAllWaitingCommandsInOneEntry() {
        var inTurn = new CommandQueue(this::take, 1, this::runLater, commandStats, () -> now);
        var outcomes =
                IntStream.range(0, 9)
                        .mapToObj(i -> inTurn.submit(new StoreCommand.Compact(1)))
                        .toList();

        log.getFirst().succeed();
        runAll();

        assertThat(outcomes.getFirst()).isDone();
        assertThat(log).extracting(SubmittedEntry::commands).containsExactly(1, 8);
    }

    @Test
    void batchesCommandsThatArriveWhileTwoEntriesAreInFlight() {
        submit(2);
        var gathered = submit(7);
        assertThat(log).hasSize(2);

        log.getFirst().succeed();
        assertThat(gathered).noneMatch(CompletableFuture::isDone);
        runAll();
        assertThat(log).hasSize(3);
        assertThat(log.getLast().commands()).isEqualTo(7);

        log.getLast().succeed();
        assertThat(gathered)
                .as("the applying thread does not answer many")
                .noneMatch(CompletableFuture::isDone);
        runAll();
        assertThat(
                        gathered.stream()
                                .map(each -> ((CommandOutcome.Succeeded) each.join()).revision()))
                .containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L);
    }

    @Test
    void aFailureAffectsOnlyTheCommandsInThatEntry() {
        submit(2);
        var failing = submit(3);
        log.get(0).succeed();
        runAll();
        var others = submit(3);
        log.get(2).response().completeExceptionally(ReplicatedLogException.timeout(null));
        runAll();
        assertThat(failing)
                .allSatisfy(each ->
                        assertThat(each.exceptionNow()).isInstanceOf(ReplicatedLogException.class));
        log.get(1).succeed();
        runAll();
        log.getLast().succeed();
        runAll();
        assertThat(others).allMatch(each -> each.state() == CompletableFuture.State.SUCCESS);
        assertThat(commandStats.failed()).isEqualTo(3);
        assertThat(commandStats.pending()).isZero();
    }

    /** Otherwise each entry that times out would delay the following ones by another timeout. */
    @Test
    void aCommandThatHasWaitedTooLongFailsWithoutBeingExecuted() {
        submit(2);
        var overdue = submit(3);
        now += TimeUnit.SECONDS.toNanos(5);
        var others = submit(1);
        now += TimeUnit.SECONDS.toNanos(3);
        log.getFirst().response().completeExceptionally(ReplicatedLogException.timeout(null));
        runAll();
        assertThat(overdue)
                .allSatisfy(each ->
                        assertThat(each.exceptionNow()).isInstanceOf(ReplicatedLogException.class));
        assertThat(log.getLast().commands()).isEqualTo(1);
        log.getLast().succeed();
        runAll();
        assertThat(others).allMatch(each -> each.state() == CompletableFuture.State.SUCCESS);
        log.get(1).succeed();
        runAll();
        assertThat(commandStats.pending()).isZero();
    }

    @Test
    void closingTheStoreEndsAllWaits() {
        submit(2);
        var waiting = submit(3);
        closing = true;
        log.get(0).response().completeExceptionally(ReplicatedLogException.timeout(null));
        log.get(1).response().completeExceptionally(ReplicatedLogException.timeout(null));
        assertThat(log).hasSize(3);
        log.get(2).response().completeExceptionally(ReplicatedLogException.timeout(null));
        assertThat(waiting).allMatch(CompletableFuture::isCompletedExceptionally);
    }
}
