package dev.kaptan.state.store;

import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.Membership;
import dev.kaptan.state.log.PeerTraffic;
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
    private final StoreStateMachine machine;
    private final CommandQueue commands;

    /** Whether this member has applied since its start what was acknowledged before. */
    private volatile boolean caughtUp;

    public StateStore(ReplicatedLog<List<CommandOutcome>> log, StoreStateMachine machine, Executor executor) {
        this.log = log;
        this.machine = machine;
        this.commands =
                new CommandQueue(log::submit, executor, machine.activity(), System::nanoTime);
    }

    /**
     * Blocks until the command is applied. Throws {@link dev.kaptan.state.mvcc.RequestRejectedException} if the state forbids it and {@link dev.kaptan.state.log.ReplicatedLogException} if the log fails.
     */
    public CommandOutcome.Succeeded execute(StoreCommand command) {
        return done(commands.execute(command));
    }

    /**
     * As {@link #execute}, but returns at once. The future may complete on the thread that applies
     * commands: continuations must be fast and must not block.
     */
    public CompletableFuture<CommandOutcome.Succeeded> submit(StoreCommand command) {
        return commands.submit(command).thenApply(StateStore::done);
    }

    /** As {@link #execute}, but refused by the log where this member does not lead. */
    public CommandOutcome.Succeeded executeLeading(StoreCommand command) {
        return done(executeLeading(List.of(command)).getFirst());
    }

    /**
     * Several commands in an entry of their own; what becomes of each stands in the place of it.
     * They go to the log at once: in the queue they might wait until this member has lost
     * leadership and has it again, and knows other things.
     */
    public List<CommandOutcome> executeLeading(List<StoreCommand> commands) {
        var activity = machine.activity();
        commands.forEach(each -> activity.begin());
        long begin = System.nanoTime();
        try {
            var entry = CommandBatchCodec.join(commands.stream().map(CommandBatchCodec::encode).toList());
            var outcomes = log.appendLeading(entry);
            activity.entryCommitted(System.nanoTime() - begin, commands.size());
            return outcomes;
        } catch (RuntimeException e) {
            activity.entryFailed(commands.size());
            throw e;
        }
    }

    /** What every acknowledged command has led to; blocks for a quorum where there are peers. */
    public ReadView read() {
        log.barrier();
        caughtUp = true;
        return machine.store().view();
    }

    /** As {@link #read}, but returns at once. Continuations must not block. */
    public CompletableFuture<ReadView> readLater() {
        return log.submitBarrier()
                .thenApply(_ -> {
                    caughtUp = true;
                    return machine.store().view();
                });
    }

    /**
     * What this member has applied, which may be behind the others, but not as far as it was when
     * it started: until a majority has told it what to apply it has its last snapshot only, which
     * may be of any age, with the users and permissions of then.
     */
    public ReadView readSerializable() {
        catchUp();
        return machine.store().view();
    }

    /** As {@link #readSerializable}, but returns at once. Continuations must not block. */
    public CompletableFuture<ReadView> readSerializableLater() {
        return caughtUp ? CompletableFuture.completedFuture(machine.store().view()) : readLater();
    }

    /** Blocks for a quorum until that was had once. */
    public void catchUp() {
        if (!caughtUp) {
            read();
        }
    }

    public long term() {
        return log.term();
    }

    /** What this member has applied, for its own use. */
    public ReadView readLocally() {
        return machine.store().view();
    }

    public MvccStore local() {
        return machine.store();
    }

    /** At or ahead of the status' applied index: the difference is how far applying lags. */
    public long committedIndex() {
        return log.committedIndex();
    }

    public CommandStats activity() {
        return machine.activity();
    }

    /** False once nothing can be written or read any more until this member is started again. */
    public boolean works() {
        return log.works();
    }

    /** The leader's id, 0 if this member knows none; cheaper than {@link #status}. */
    public long leader() {
        return log.leader();
    }

    public LogStatus status() {
        return log.status();
    }

    public Membership membership() {
        return log.membership();
    }

    public PeerTraffic peerTraffic() {
        return log.peerTraffic();
    }

    private static CommandOutcome.Succeeded done(CommandOutcome outcome) {
        return switch (outcome) {
            case CommandOutcome.Succeeded done -> done;
            case CommandOutcome.Failed failed -> throw failed.cause();
        };
    }
}
