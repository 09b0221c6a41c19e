package dev.kaptan.state.store;

import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.StagedChanges;
import dev.kaptan.state.mvcc.StoreCommand;

import java.util.ArrayList;
import java.util.List;

/**
 * A batch of commands that have been executed but are not yet visible, with their outcomes. The
 * PostgreSQL engine publishes the batch after its database transaction has committed.
 */
public record StagedBatch(
        StagedChanges stagedChanges, List<StoreCommand> commands, List<CommandOutcome> outcomes) {

    /**
     * Returns the successful alarm, auth and token commands, encoded. Other members cannot infer
     * them from key or lease changes, and receive them through {@link
     * StoreStateMachine#publish(StagedChanges, List)}.
     */
    public List<byte[]> announcements() {
        var announcements = new ArrayList<byte[]>(0);
        for (int i = 0; i < commands.size(); i++) {
            var command = commands.get(i).unwrap();
            if (outcomes.get(i) instanceof CommandOutcome.Succeeded && isAnnounced(command)) {
                announcements.add(CommandBatchCodec.encode(command));
            }
        }
        return announcements;
    }

    private static boolean isAnnounced(StoreCommand command) {
        return switch (command) {
            case StoreCommand.SetAlarm alarm -> true;
            case StoreCommand.ChangeAuth change -> true;
            case StoreCommand.IssueToken token -> true;
            case StoreCommand.WithCaller called -> isAnnounced(called.command());
            case KvOperation operation -> false;
            case StoreCommand.Compact compact -> false;
            case StoreCommand.LeaseGrant grant -> false;
            case StoreCommand.LeaseRevoke revoke -> false;
        };
    }
}
