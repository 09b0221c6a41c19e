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
                new CommandQueue(log::submit, executor, stateMachine.activity(), System::nanoTime);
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
     * Like {@link #execute}, but returns immediately. The future may complete on the apply thread,
     * so continuations must be fast and must not block.
     */
    public CompletableFuture<CommandOutcome.Succeeded> submit(StoreCommand command) {
        return commands.submit(command).thenApply(StateStore::unwrap);
    }

    /** Like {@link #execute}, but the log rejects the command unless this member is the leader. */
    public CommandOutcome.Succeeded executeAsLeader(StoreCommand command) {
        return unwrap(executeAsLeader(List.of(command)).getFirst());
    }

    /**
     * Executes several commands in their own entry and returns their outcomes in order. They bypass
     * the queue, where they might wait until this member has lost and regained leadership and the
     * decision is stale.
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
     * Returns a linearizable view that reflects every acknowledged command. Blocks for a quorum if
     * there are peers.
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
     * Returns this member's applied state, which may lag behind the others. Waits once after
     * startup to catch up with a quorum: until then the member has only its last snapshot, whose
     * data, users and permissions may be arbitrarily old.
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

    /** Blocks for a quorum read, unless one has already succeeded. */
    public void catchUp() {
        if (!caughtUp) {
            read();
        }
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

    /** Returns the commit index. Its distance from the applied index is the apply lag. */
    public long committedIndex() {
        return log.committedIndex();
    }

    public CommandStats activity() {
        return stateMachine.activity();
    }

    /** Returns false once reads and writes are impossible until this member is restarted. */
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
