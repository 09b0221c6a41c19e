package dev.kaptan.state.store;

import dev.kaptan.state.log.ReplicatedStateMachine;
import dev.kaptan.state.mvcc.CommandResult;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.RequestRejectedException;
import dev.kaptan.state.mvcc.SnapshotReader;
import dev.kaptan.state.mvcc.StagedChanges;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.mvcc.StoreSnapshot;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The state machine of the store: applies log entries to the {@link MvccStore} and notifies
 * listeners of new revisions.
 */
public final class StoreStateMachine implements ReplicatedStateMachine<List<CommandOutcome>> {

    /** Receives state machine events on the thread that applies log entries. Must not block. */
    public interface ApplyListener {
        /** Called when all changes up to {@code revision} are visible. */
        void onApplied(MvccStore store, long revision);

        /** Called after a command is executed, regardless of which member proposed it. */
        void onExecuted(StoreCommand command, CommandOutcome outcome);

        /** Called, on any thread, when this member gains or loses leadership. */
        default void leading(boolean leads) {}
    }

    private final CommandStats commandStats = new CommandStats();
    private final List<ApplyListener> listeners = new ArrayList<>();
    private volatile MvccStore store = new MvccStore();
    private UnaryOperator<byte[]> queryHandler =
            request -> {
                throw new UnsupportedOperationException("no query handler is set");
            };

    /** Adds a listener and calls it with the current store. Call this before the log starts. */
    public void addListener(ApplyListener listener) {
        listeners.add(listener);
        listener.onApplied(store, store.revision());
    }

    public CommandStats activity() {
        return commandStats;
    }

    /** Sets the handler for queries from other members. Call this before the log starts. */
    public void setQueryHandler(UnaryOperator<byte[]> handler) {
        queryHandler = handler;
    }

    public MvccStore store() {
        return store;
    }

    @Override
    public void onLeadershipChange(boolean leads) {
        listeners.forEach(listener -> listener.leading(leads));
    }

    @Override
    public byte[] query(byte[] request) {
        return queryHandler.apply(request);
    }

    @Override
    public List<CommandOutcome> apply(byte[] entry) {
        long begin = System.nanoTime();
        var commands = CommandBatchCodec.decode(entry);
        var outcomes = new ArrayList<CommandOutcome>(commands.size());
        for (var command : commands) {
            if (command.unwrap() instanceof StoreCommand.Compact) {
                // Notify listeners of new revisions before compacting them, so that watches can
                // still match their events.
                notifyApplied();
            }
            var outcome = execute(command);
            outcomes.add(outcome);
            listeners.forEach(listener -> listener.onExecuted(command.unwrap(), outcome));
        }
        notifyApplied();
        commandStats.entryApplied(System.nanoTime() - begin, commands);
        return outcomes;
    }

    /** Stages a batch of commands without changing the store or notifying listeners. */
    public StagedBatch plan(byte[] entry) {
        var stagedChanges = store.plan();
        var commands = CommandBatchCodec.decode(entry);
        return new StagedBatch(
                stagedChanges,
                commands,
                commands.stream().map(each -> execute(stagedChanges, each)).toList());
    }

    /** Makes a staged batch visible. The store must not have changed since {@link #plan}. */
    public void publish(StagedBatch stagedBatch) {
        store.publish(stagedBatch.stagedChanges());
        for (int i = 0; i < stagedBatch.commands().size(); i++) {
            var command = stagedBatch.commands().get(i);
            var outcome = stagedBatch.outcomes().get(i);
            listeners.forEach(listener -> listener.onExecuted(command.unwrap(), outcome));
        }
        notifyApplied();
    }

    /**
     * Publishes changes replayed from other members, and passes their {@link
     * StagedBatch#announcements} to the listeners.
     */
    public void publish(StagedChanges replayed, List<byte[]> announcements) {
        store.publish(replayed);
        deliverAnnouncements(announcements);
        notifyApplied();
    }

    /**
     * Passes other members' {@link StagedBatch#announcements} to the listeners, without changing
     * the store.
     */
    public void deliverAnnouncements(List<byte[]> announcements) {
        for (var encoded : announcements) {
            for (var command : CommandBatchCodec.decode(encoded)) {
                var outcome =
                        new CommandOutcome.Succeeded(
                                store.revision(), new CommandResult.Announced());
                listeners.forEach(listener -> listener.onExecuted(command, outcome));
            }
        }
    }

    /** Replaces the store, as when a snapshot is restored. */
    public void replace(MvccStore loaded) {
        store = loaded;
        notifyApplied();
    }

    @Override
    public FrozenState freeze() {
        return StoreSnapshot.of(store)::writeTo;
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
        replace(SnapshotReader.read(snapshot));
    }

    private void notifyApplied() {
        long revision = store.revision();
        listeners.forEach(listener -> listener.onApplied(store, revision));
    }

    private static CommandOutcome execute(StagedChanges stagedChanges, StoreCommand command) {
        try {
            var result = stagedChanges.execute(command);
            return new CommandOutcome.Succeeded(stagedChanges.revision(), result);
        } catch (RequestRejectedException rejectedException) {
            return new CommandOutcome.Failed(rejectedException);
        }
    }

    private CommandOutcome execute(StoreCommand command) {
        try {
            var result = store.apply(command);
            return new CommandOutcome.Succeeded(store.revision(), result);
        } catch (RequestRejectedException rejectedException) {
            return new CommandOutcome.Failed(rejectedException);
        }
    }
}
