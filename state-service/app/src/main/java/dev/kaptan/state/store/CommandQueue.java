package dev.kaptan.state.store;

import dev.kaptan.service.concurrent.Futures;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.mvcc.StoreCommand;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Batches commands into log entries (group commit). Commands that arrive while earlier entries are
 * being synced to disk share the next entry. If few enough entries are in flight, the submitting
 * thread sends the queued commands itself. A single client therefore causes no thread switch.
 */
final class CommandQueue {

    /**
     * The target size of a batch. Leaves space for one more maximum-size command within the log's 4
     * MiB entry limit.
     */
    private static final int BATCH_BYTES = 1 << 20;

    /**
     * How long a command may wait in the queue, equal to etcd's request timeout. Once the command
     * is sent, the log's own timeout applies.
     */
    private static final long QUEUE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(7);

    private record PendingCommand(
            byte[] command, long since, CompletableFuture<CommandOutcome> outcome) {}

    private final Function<byte[], CompletableFuture<List<CommandOutcome>>> log;
    private final Executor executor;
    private final CommandStats commandStats;
    private final LongSupplier nanoClock;
    private final ConcurrentLinkedQueue<PendingCommand> queue = new ConcurrentLinkedQueue<>();
    private final Semaphore slots;

    /**
     * Creates a queue.
     *
     * @param log submits an entry, like {@link ReplicatedLog#submit}
     * @param maxInFlight as {@link ReplicatedLog#maxEntriesInFlight}
     * @param executor sends the waiting commands when an earlier batch completes
     * @param nanoClock a clock like {@link System#nanoTime}
     */
    CommandQueue(
            Function<byte[], CompletableFuture<List<CommandOutcome>>> log,
            int maxInFlight,
            Executor executor,
            CommandStats commandStats,
            LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.commandStats = commandStats;
        this.log = log;
        this.slots = new Semaphore(maxInFlight);
        this.executor = executor;
    }

    /** Blocks until the command is applied. Rethrows the log's exceptions. */
    CommandOutcome execute(StoreCommand command) {
        return Futures.join(submit(command));
    }

    /**
     * Queues a command. The future fails if the log does. It may complete on the thread that
     * applies entries, so its callbacks must be fast.
     */
    CompletableFuture<CommandOutcome> submit(StoreCommand command) {
        var pendingCommand =
                new PendingCommand(
                        CommandBatchCodec.encode(command),
                        nanoClock.getAsLong(),
                        new CompletableFuture<>());
        queue.add(pendingCommand);
        commandStats.begin();
        if (slots.tryAcquire()) {
            sendBatch();
        }
        return pendingCommand.outcome;
    }

    private void sendBatch() {
        var batch = nextBatch();
        if (batch.isEmpty()) {
            slots.release();
            sendRemaining();
            return;
        }
        long begin = System.nanoTime();
        var submitted = submit(batch);
        submitted.whenComplete((outcomes, failure) -> onBatchComplete(batch, begin, submitted));
    }

    /**
     * Completes a batch's futures and lets the next batch be sent. Runs on the executor, unless the
     * batch has one command and the queue is empty.
     */
    private void onBatchComplete(
            List<PendingCommand> batch, long begin, Future<List<CommandOutcome>> ended) {
        if (batch.size() == 1 && queue.isEmpty()) {
            slots.release();
            sendRemaining();
            completeBatch(batch, begin, ended);
        } else {
            runOnExecutor(() -> {
                slots.release();
                if (!queue.isEmpty() && slots.tryAcquire()) {
                    sendBatch();
                }
                completeBatch(batch, begin, ended);
            });
        }
    }

    /** Sends the queued commands, unless too many entries are already in flight. */
    private void sendRemaining() {
        if (!queue.isEmpty() && slots.tryAcquire()) {
            runOnExecutor(this::sendBatch);
        }
    }

    /** Runs the work on the executor, or on this thread if the executor has shut down. */
    private void runOnExecutor(Runnable work) {
        try {
            executor.execute(work);
        } catch (RejectedExecutionException closing) {
            work.run();
        }
    }

    private CompletableFuture<List<CommandOutcome>> submit(List<PendingCommand> batch) {
        try {
            return log.apply(
                    CommandBatchCodec.join(batch.stream().map(PendingCommand::command).toList()));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void completeBatch(
            List<PendingCommand> batch, long begin, Future<List<CommandOutcome>> ended) {
        if (ended.state() != Future.State.SUCCESS) {
            commandStats.entryFailed(batch.size());
            var cause = Futures.cause(ended.exceptionNow());
            batch.forEach(pendingCommand -> pendingCommand.outcome.completeExceptionally(cause));
            return;
        }
        var outcomes = ended.resultNow();
        commandStats.entryCommitted(System.nanoTime() - begin, batch.size());
        for (int i = 0; i < outcomes.size(); i++) {
            batch.get(i).outcome.complete(outcomes.get(i));
        }
    }

    /**
     * Takes the next batch. Skips commands that have waited too long, because their clients have
     * timed out.
     */
    private List<PendingCommand> nextBatch() {
        var batch = new ArrayList<PendingCommand>();
        int bytes = 0;
        long now = nanoClock.getAsLong();
        while (bytes < BATCH_BYTES) {
            var pendingCommand = queue.poll();
            if (pendingCommand == null) {
                break;
            }
            if (now - pendingCommand.since > QUEUE_TIMEOUT_NANOS) {
                commandStats.entryFailed(1);
                pendingCommand.outcome.completeExceptionally(ReplicatedLogException.timeout(null));
                continue;
            }
            batch.add(pendingCommand);
            bytes += pendingCommand.command.length;
        }
        return batch;
    }
}
