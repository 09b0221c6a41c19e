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

    /** Called on the applying thread; must not block. */
    public interface ApplyListener {
        /** Everything up to {@code revision} is visible. */
        void applied(MvccStore store, long revision);

        /** A command has been carried out, whatever member proposed it. */
        void executed(StoreCommand command, CommandOutcome outcome);

        /** This member has begun to lead, or has ceased to; called on any thread. */
        default void leading(boolean leads) {}
    }

    private final CommandStats activity = new CommandStats();
    private final List<ApplyListener> listeners = new ArrayList<>();
    private volatile MvccStore store = new MvccStore();
    private UnaryOperator<byte[]> answers =
            question -> {
                throw new UnsupportedOperationException("nobody answers questions");
            };

    /** Adds a listener and calls it with the present store. Call this before the log starts. */
    public void listen(ApplyListener listener) {
        listeners.add(listener);
        listener.applied(store, store.revision());
    }

    public CommandStats activity() {
        return activity;
    }

    /** Sets the function that answers other members' questions. Call this before the log starts. */
    public void answerWith(UnaryOperator<byte[]> answering) {
        answers = answering;
    }

    public MvccStore store() {
        return store;
    }

    @Override
    public void leading(boolean leads) {
        listeners.forEach(listener -> listener.leading(leads));
    }

    @Override
    public byte[] answer(byte[] question) {
        return answers.apply(question);
    }

    @Override
    public List<CommandOutcome> apply(byte[] entry) {
        long begin = System.nanoTime();
        var commands = CommandBatchCodec.decode(entry);
        var outcomes = new ArrayList<CommandOutcome>(commands.size());
        for (var command : commands) {
            if (command.plain() instanceof StoreCommand.Compact) {
                // Otherwise watches could not tell whether what goes concerns them.
                announce();
            }
            var outcome = execute(command);
            outcomes.add(outcome);
            listeners.forEach(listener -> listener.executed(command.plain(), outcome));
        }
        announce();
        activity.entryApplied(System.nanoTime() - begin, commands);
        return outcomes;
    }

    /**
     * Executes a batch of commands in a plan, without changing the store or notifying listeners.
     */
    public StagedBatch plan(byte[] entry) {
        var plan = store.plan();
        var commands = CommandBatchCodec.decode(entry);
        return new StagedBatch(
                plan, commands, commands.stream().map(each -> execute(plan, each)).toList());
    }

    /** Publishes a plan. Nothing else may have been published since it was begun. */
    public void publish(StagedBatch planned) {
        store.publish(planned.plan());
        for (int i = 0; i < planned.commands().size(); i++) {
            var command = planned.commands().get(i);
            var outcome = planned.outcomes().get(i);
            listeners.forEach(listener -> listener.executed(command.plain(), outcome));
        }
        announce();
    }

    /**
     * Publishes a plan that repeats the changes of other members, and passes their {@link StagedBatch#announcements} to the listeners.
     */
    public void publish(StagedChanges repeated, List<byte[]> announcements) {
        store.publish(repeated);
        tell(announcements);
        announce();
    }

    /** Passes announcements of other members to the listeners, without changing the store. */
    public void tell(List<byte[]> announcements) {
        for (var encoded : announcements) {
            for (var command : CommandBatchCodec.decode(encoded)) {
                var outcome = new CommandOutcome.Succeeded(store.revision(), new CommandResult.Announced());
                listeners.forEach(listener -> listener.executed(command, outcome));
            }
        }
    }

    /** Puts another store into the place of this one, as a restored snapshot does. */
    public void replace(MvccStore loaded) {
        store = loaded;
        announce();
    }

    @Override
    public FrozenState freeze() {
        return StoreSnapshot.of(store)::writeTo;
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
        replace(SnapshotReader.read(snapshot));
    }

    private void announce() {
        long revision = store.revision();
        listeners.forEach(listener -> listener.applied(store, revision));
    }

    private static CommandOutcome execute(StagedChanges plan, StoreCommand command) {
        try {
            var result = plan.execute(command);
            return new CommandOutcome.Succeeded(plan.revision(), result);
        } catch (RequestRejectedException refused) {
            return new CommandOutcome.Failed(refused);
        }
    }

    private CommandOutcome execute(StoreCommand command) {
        try {
            var result = store.apply(command);
            return new CommandOutcome.Succeeded(store.revision(), result);
        } catch (RequestRejectedException refused) {
            return new CommandOutcome.Failed(refused);
        }
    }
}
