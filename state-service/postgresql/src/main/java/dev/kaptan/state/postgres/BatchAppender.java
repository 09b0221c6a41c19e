package dev.kaptan.state.postgres;

import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StagedBatch;

import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.util.List;
import java.util.UUID;

/**
 * Appends a batch of commands in one transaction: takes the lock shared by all instances, catches
 * up with their writes, executes the commands, writes the rows and commits. The changes become
 * visible in memory after the commit. Not thread-safe.
 *
 * <p>If the response to a commit is lost, the outcome is unknown. The next transaction that gets
 * the lock resolves it: by then, the batch's log entry either exists or never will.
 */
final class BatchAppender {

    private final PostgresDatabase database;
    private final InMemoryReplica replica;
    private final LogHead head;
    private final LostCommitGuard guard;
    private final BatchWriter writer;
    private final LogEntryRepository batches;
    private final DatabaseRetry retry;

    /** Thrown when a commit was sent but no response arrived. */
    private static final class UnknownCommitException extends RuntimeException {

        private static final long serialVersionUID = 1L;
        private final transient AppendAttempt attempt;

        UnknownCommitException(AppendAttempt attempt, RuntimeException cause) {
            super(cause);
            this.attempt = attempt;
        }
    }

    private record AppendAttempt(StagedBatch stagedBatch, @Nullable LogEntryRow batch) {}

    BatchAppender(PostgresDatabase database, InMemoryReplica replica, DatabaseRetry retry) {
        this.head = new LogHead(database);
        this.guard = new LostCommitGuard(database);
        this.database = database;
        this.replica = replica;
        this.retry = retry;
        this.writer = new BatchWriter(database);
        this.batches = database.repository(LogEntryRepository.class);
    }

    List<CommandOutcome> append(byte[] entry) {
        for (; ; ) {
            try {
                return publish(retry.withRetries(() -> guard.guarded(() -> attempt(entry))));
            } catch (UnknownCommitException unknown) {
                if (wasCommitted(unknown)) {
                    return publish(unknown.attempt);
                }
            }
        }
    }

    private AppendAttempt attempt(byte[] entry) {
        var written = new AppendAttempt[1];
        try {
            return database.writeWithoutBegin(() -> {
                var attempt = write(entry);
                written[0] = attempt;
                return attempt;
            });
        } catch (DataAccessException | TransactionException e) {
            var attempt = written[0];
            if (attempt == null || attempt.batch() == null) {
                throw e;
            }
            throw new UnknownCommitException(attempt, e);
        }
    }

    private AppendAttempt write(byte[] entry) {
        var newest = head.beginLockAndRead();
        replica.catchUp(newest);
        var stagedBatch = replica.plan(entry);
        var plan = stagedBatch.stagedChanges();
        if (plan.isEmpty() && stagedBatch.announcements().isEmpty()) {
            return new AppendAttempt(stagedBatch, null);
        }
        var batch =
                new LogEntryRow(
                        newest.index() + 1,
                        UUID.randomUUID(),
                        plan.revision(),
                        plan.compactedRevision());
        writer.write(batch, stagedBatch);
        return new AppendAttempt(stagedBatch, batch);
    }

    private List<CommandOutcome> publish(AppendAttempt attempt) {
        if (attempt.batch() != null) {
            replica.publish(attempt.stagedBatch(), attempt.batch());
        }
        return attempt.stagedBatch().outcomes();
    }

    private boolean wasCommitted(UnknownCommitException unknown) {
        var batch = unknown.attempt.batch();
        try {
            return batch != null && retry.withRetries(() -> guard.guarded(() -> exists(batch)));
        } catch (ReplicatedLogException stillUnknown) {
            throw ReplicatedLogException.timeout(unknown);
        }
    }

    private boolean exists(LogEntryRow batch) {
        return database.writeWithoutBegin(() -> {
            head.beginLockAndRead();
            return batches.findById(batch.index())
                    .filter(row -> row.id().equals(batch.id()))
                    .isPresent();
        });
    }
}
