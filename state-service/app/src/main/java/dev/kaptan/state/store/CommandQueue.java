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
 * Group commit. Commands that arrive while entries are being synced to disk share the next entry.
 * The caller that finds a free slot sends the whole queue. A command that was alone in its entry is
 * answered on the thread that applied it, so a single client causes no change of threads.
 */
final class CommandQueue {

    /** Entries in flight: enough that the disk never waits for the next. */
    private static final int SLOTS = 2;

    /**
     * Well below the log's limit of 4 MiB an entry, with room for one command of the largest size.
     */
    private static final int BATCH_BYTES = 1 << 20;

    /**
     * How long a command may wait for its entry to begin: etcd's time for a whole request. The log
     * has a time of its own for the entry.
     */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(7);

    private record PendingCommand(byte[] command, long since, CompletableFuture<CommandOutcome> outcome) {}

    private final Function<byte[], CompletableFuture<List<CommandOutcome>>> log;
    private final Executor executor;
    private final CommandStats activity;
    private final LongSupplier nanoClock;
    private final ConcurrentLinkedQueue<PendingCommand> queue = new ConcurrentLinkedQueue<>();
    private final Semaphore slots = new Semaphore(SLOTS);

    /**
     * @param log takes an entry, as {@link ReplicatedLog#submit} does
     * @param executor carries on when a slot becomes free while commands wait
     * @param nanoClock as {@link System#nanoTime}
     */
    CommandQueue(
            Function<byte[], CompletableFuture<List<CommandOutcome>>> log,
            Executor executor,
            CommandStats activity,
            LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.activity = activity;
        this.log = log;
        this.executor = executor;
    }

    /** Blocks until the command is applied; throws what the log throws. */
    CommandOutcome execute(StoreCommand command) {
        return Futures.join(submit(command));
    }

    /**
     * Returns the outcome of an applied command; fails with the log's exception. The future may
     * complete on the applying thread: continuations must be fast.
     */
    CompletableFuture<CommandOutcome> submit(StoreCommand command) {
        var waiting =
                new PendingCommand(
                        CommandBatchCodec.encode(command), nanoClock.getAsLong(), new CompletableFuture<>());
        queue.add(waiting);
        activity.begin();
        if (slots.tryAcquire()) {
            carry();
        }
        return waiting.outcome;
    }

    private void carry() {
        var batch = next();
        if (batch.isEmpty()) {
            slots.release();
            carryOn();
            return;
        }
        long begin = System.nanoTime();
        var submitted = submit(batch);
        submitted.whenComplete((outcomes, failure) -> carried(batch, begin, submitted));
    }

    /** The applying thread answers only a single command, and only if no other commands wait. */
    private void carried(List<PendingCommand> batch, long begin, Future<List<CommandOutcome>> ended) {
        if (batch.size() == 1 && queue.isEmpty()) {
            slots.release();
            carryOn();
            answer(batch, begin, ended);
        } else {
            elsewhere(() -> {
                slots.release();
                if (!queue.isEmpty() && slots.tryAcquire()) {
                    carry();
                }
                answer(batch, begin, ended);
            });
        }
    }

    /** Sends commands that have arrived since the last check of the queue. */
    private void carryOn() {
        if (!queue.isEmpty() && slots.tryAcquire()) {
            elsewhere(this::carry);
        }
    }

    /** Runs the work on this thread if the store is closing, so that no caller waits forever. */
    private void elsewhere(Runnable work) {
        try {
            executor.execute(work);
        } catch (RejectedExecutionException closing) {
            work.run();
        }
    }

    private CompletableFuture<List<CommandOutcome>> submit(List<PendingCommand> batch) {
        try {
            return log.apply(CommandBatchCodec.join(batch.stream().map(PendingCommand::command).toList()));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void answer(List<PendingCommand> batch, long begin, Future<List<CommandOutcome>> ended) {
        if (ended.state() != Future.State.SUCCESS) {
            activity.entryFailed(batch.size());
            var cause = Futures.cause(ended.exceptionNow());
            batch.forEach(waiting -> waiting.outcome.completeExceptionally(cause));
            return;
        }
        var outcomes = ended.resultNow();
        activity.entryCommitted(System.nanoTime() - begin, batch.size());
        for (int i = 0; i < outcomes.size(); i++) {
            batch.get(i).outcome.complete(outcomes.get(i));
        }
    }

    /** Skips commands that have waited too long, because their clients have given up. */
    private List<PendingCommand> next() {
        var batch = new ArrayList<PendingCommand>();
        int bytes = 0;
        long now = nanoClock.getAsLong();
        while (bytes < BATCH_BYTES) {
            var waiting = queue.poll();
            if (waiting == null) {
                break;
            }
            if (now - waiting.since > PATIENCE_NANOS) {
                activity.entryFailed(1);
                waiting.outcome.completeExceptionally(ReplicatedLogException.timeout(null));
                continue;
            }
            batch.add(waiting);
            bytes += waiting.command.length;
        }
        return batch;
    }
}
