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
 * Implements group commit. Commands that arrive while entries are being synced to disk share the
 * next entry. The caller that finds a free slot sends the whole queue. A command that is alone in
 * its entry completes on the apply thread, so a single client causes no thread switch.
 */
final class CommandQueue {

    /** The number of in-flight entries, enough to keep the disk busy. */
    private static final int SLOTS = 2;

    /**
     * The target size of a batch. Leaves space for one more maximum-size command within the log's 4
     * MiB entry limit.
     */
    private static final int BATCH_BYTES = 1 << 20;

    /**
     * How long a command may wait in the queue: etcd's request timeout. The log has its own timeout
     * for the entry.
     */
    private static final long QUEUE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(7);

    private record PendingCommand(
            byte[] command, long since, CompletableFuture<CommandOutcome> outcome) {}

    private final Function<byte[], CompletableFuture<List<CommandOutcome>>> log;
    private final Executor executor;
    private final CommandStats commandStats;
    private final LongSupplier nanoClock;
    private final ConcurrentLinkedQueue<PendingCommand> queue = new ConcurrentLinkedQueue<>();
    private final Semaphore slots = new Semaphore(SLOTS);

    /**
     * @param log submits an entry, like {@link ReplicatedLog#submit}
     * @param executor sends the next batch when a slot becomes free while commands are waiting
     * @param nanoClock a clock like {@link System#nanoTime}
     */
    CommandQueue(
            Function<byte[], CompletableFuture<List<CommandOutcome>>> log,
            Executor executor,
            CommandStats commandStats,
            LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.commandStats = commandStats;
        this.log = log;
        this.executor = executor;
    }

    /** Blocks until the command is applied. Rethrows the log's exceptions. */
    CommandOutcome execute(StoreCommand command) {
        return Futures.join(submit(command));
    }

    /**
     * Returns the outcome of an applied command; fails with the log's exception. The future may
     * complete on the apply thread, so continuations must be fast.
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
     * Frees the slot and completes the batch: on the apply thread for a lone command with an empty
     * queue, otherwise on the executor.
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

    /** Sends commands that have arrived since the last check of the queue. */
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
