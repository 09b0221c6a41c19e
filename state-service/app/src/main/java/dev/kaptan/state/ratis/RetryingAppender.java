package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.state.log.ReplicatedLogException;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Appends entries through the current leader and retries until the deadline. */
final class RetryingAppender<R> {

    private final RaftGroupView raft;
    private final Proposer<R> proposer;
    private final ClusterDiskSpaceChecker diskSpace;
    private final Runnable requireOperational;
    private final Executor executor;
    private final Duration timeout;

    /**
     * Creates an appender.
     *
     * @param requireOperational throws {@link ReplicatedLogException} if this member's log has
     *     stopped
     * @param executor runs blocking work
     */
    RetryingAppender(
            RaftGroupView raft,
            Proposer<R> proposer,
            ClusterDiskSpaceChecker diskSpace,
            Runnable requireOperational,
            Executor executor,
            Duration timeout) {
        this.raft = raft;
        this.proposer = proposer;
        this.diskSpace = diskSpace;
        this.requireOperational = requireOperational;
        this.executor = executor;
        this.timeout = timeout;
    }

    /** Appends an entry and blocks until it is applied. */
    R append(byte[] entry) {
        requireWritable();
        return propose(entry);
    }

    /** Appends an entry without blocking. */
    CompletableFuture<R> submit(byte[] entry) {
        requireWritable();
        var deadline = Deadline.in(timeout);
        var leader = raft.leader();
        return leader == null
                ? proposeAsync(entry, deadline)
                : proposer.submit(entry, leader, deadline)
                        .thenCompose(response ->
                                response == null
                                        ? proposeAsync(entry, deadline)
                                        : CompletableFuture.completedFuture(value(response)));
    }

    /** Like {@link #append}, but fails with NO_LEADER unless this member is the leader. */
    R appendAsLeader(byte[] entry) {
        requireWritable();
        return value(appendLocally(entry));
    }

    /** Like {@link #appendAsLeader}, without the disk space check. */
    Proposal.ApplyResult<R> appendLocally(byte[] entry) {
        var response =
                raft.isLeaderReady()
                        ? proposer.append(entry, raft.self(), Deadline.in(timeout))
                        : null;
        if (response == null) {
            throw ReplicatedLogException.noLeader(null);
        }
        return response;
    }

    /** Like {@link #append}, without the disk space check. */
    R propose(byte[] entry) {
        return propose(entry, Deadline.in(timeout));
    }

    /**
     * Throws if the log has stopped or the disk is full. Reports a stopped log first, because
     * clients can retry that error on another member.
     */
    private void requireWritable() {
        requireOperational.run();
        diskSpace.requireSpace();
    }

    private CompletableFuture<R> proposeAsync(byte[] entry, Deadline deadline) {
        return CompletableFuture.supplyAsync(() -> propose(entry, deadline), executor);
    }

    private R propose(byte[] entry, Deadline deadline) {
        while (true) {
            requireOperational.run();
            var leader = raft.leader();
            if (leader != null) {
                var response = proposer.append(entry, leader, deadline);
                if (response != null) {
                    return value(response);
                }
            }
            RaftCalls.pauseOrThrow(deadline, ReplicatedLogException.noLeader(null));
        }
    }

    private R value(Proposal.ApplyResult<R> response) {
        R value = response.value();
        if (value == null) {
            throw new IllegalStateException(
                    "expected the result of a user entry, not of an internal log entry");
        }
        return value;
    }
}
