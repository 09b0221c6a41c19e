package dev.kaptan.state.store;

import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.StagedChanges;
import dev.kaptan.state.mvcc.StoreCommand;

import java.util.ArrayList;
import java.util.List;

/**
 * A batch of commands that was executed in a {@link StagedChanges}, and the outcomes to return once the plan is published. The PostgreSQL engine publishes it after its database transaction has committed.
 */
public record StagedBatch(StagedChanges plan, List<StoreCommand> commands, List<CommandOutcome> outcomes) {

    /**
     * The commands that the listeners of all members must see although they change neither keys nor leases, encoded for {@link StoreStateMachine#publish(StagedChanges, List)}.
     */
    public List<byte[]> announcements() {
        var announcements = new ArrayList<byte[]>(0);
        for (int i = 0; i < commands.size(); i++) {
            var command = commands.get(i).plain();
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
