package dev.kaptan.state.store;

import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipOperations;
import dev.kaptan.state.log.PeerTrafficStats;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.ReadView;
import dev.kaptan.state.mvcc.StoreCommand;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Executes commands through the log and reads the state that they produced. Strictly serializable:
 * a command has taken effect, and is on disk, when its call returns.
 */
public final class StateStore {

    private final ReplicatedLog<List<CommandOutcome>> log;
    private final StoreStateMachine stateMachine;
    private final CommandQueue commands;

    /** Whether this member has applied everything that was acknowledged before it started. */
    private volatile boolean caughtUp;

    public StateStore(
            ReplicatedLog<List<CommandOutcome>> log,
            StoreStateMachine stateMachine,
            Executor executor) {
        this.log = log;
        this.stateMachine = stateMachine;
        this.commands =
                new CommandQueue(
                        log::submit,
                        log.maxEntriesInFlight(),
                        executor,
                        stateMachine.activity(),
                        System::nanoTime);
    }

    /**
     * Blocks until the command is applied. Throws {@link
     * dev.kaptan.state.mvcc.RequestRejectedException} if the state does not allow it, and {@link
     * dev.kaptan.state.log.ReplicatedLogException} if the log fails.
     */
    public CommandOutcome.Succeeded execute(StoreCommand command) {
        return unwrap(commands.execute(command));
    }

    /**
     * Like {@link #execute}, but returns a future immediately. It may complete on the thread that
     * applies entries, so its callbacks must be fast and must not block.
     */
    public CompletableFuture<CommandOutcome.Succeeded> submit(StoreCommand command) {
        return commands.submit(command).thenApply(StateStore::unwrap);
    }

    /** Like {@link #execute}, but the log rejects the command unless this member is the leader. */
    public CommandOutcome.Succeeded executeAsLeader(StoreCommand command) {
        return unwrap(executeAsLeader(List.of(command)).getFirst());
    }

    /**
     * Executes commands in one log entry if this member is the leader, and returns their outcomes
     * in order. Bypasses the command queue, because a leader's decision could become stale while it
     * waits there.
     */
    public List<CommandOutcome> executeAsLeader(List<StoreCommand> commands) {
        var commandStats = stateMachine.activity();
        commands.forEach(each -> commandStats.begin());
        long begin = System.nanoTime();
        try {
            var entry =
                    CommandBatchCodec.join(
                            commands.stream().map(CommandBatchCodec::encode).toList());
            var outcomes = log.appendAsLeader(entry);
            commandStats.entryCommitted(System.nanoTime() - begin, commands.size());
            return outcomes;
        } catch (RuntimeException e) {
            commandStats.entryFailed(commands.size());
            throw e;
        }
    }

    /**
     * Returns a linearizable view, which reflects every acknowledged command. In a multi-member
     * cluster, blocks until a quorum responds.
     */
    public ReadView read() {
        log.barrier();
        caughtUp = true;
        return stateMachine.store().view();
    }

    /** Like {@link #read}, but returns immediately. Continuations must not block. */
    public CompletableFuture<ReadView> readAsync() {
        return log.submitBarrier()
                .thenApply(_ -> {
                    caughtUp = true;
                    return stateMachine.store().view();
                });
    }

    /**
     * Returns this member's local state, which may lag behind the others. The first call after
     * startup waits for a quorum, because until then the data and permissions come from a snapshot
     * that may be arbitrarily old.
     */
    public ReadView readSerializable() {
        catchUp();
        return stateMachine.store().view();
    }

    /** Like {@link #readSerializable}, but returns immediately. Continuations must not block. */
    public CompletableFuture<ReadView> readSerializableAsync() {
        return caughtUp
                ? CompletableFuture.completedFuture(stateMachine.store().view())
                : readAsync();
    }

    /** Blocks until this member has caught up with a quorum at least once since startup. */
    public void catchUp() {
        if (!caughtUp) {
            read();
        }
    }

    /** As {@link ReplicatedLog#snapshot}. */
    public void snapshot() {
        log.snapshot();
    }

    public long term() {
        return log.term();
    }

    /** Returns this member's applied state without waiting, for internal use. */
    public ReadView readLocally() {
        return stateMachine.store().view();
    }

    public MvccStore local() {
        return stateMachine.store();
    }

    /** Returns the index of the last committed log entry, which may not be applied yet. */
    public long committedIndex() {
        return log.committedIndex();
    }

    public CommandStats activity() {
        return stateMachine.activity();
    }

    /** Returns false if this member must be restarted before it can serve reads and writes. */
    public boolean isOperational() {
        return log.isOperational();
    }

    /** Returns the leader's ID, or 0 if none is known. Cheaper than {@link #status}. */
    public long leader() {
        return log.leader();
    }

    public LogStatus status() {
        return log.status();
    }

    public MembershipOperations membership() {
        return log.membership();
    }

    public PeerTrafficStats peerTraffic() {
        return log.peerTraffic();
    }

    private static CommandOutcome.Succeeded unwrap(CommandOutcome outcome) {
        return switch (outcome) {
            case CommandOutcome.Succeeded done -> done;
            case CommandOutcome.Failed failed -> throw failed.cause();
        };
    }
}
