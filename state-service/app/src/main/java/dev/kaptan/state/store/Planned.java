package dev.kaptan.state.store;

import dev.kaptan.state.mvcc.Command;
import dev.kaptan.state.mvcc.Operation;
import dev.kaptan.state.mvcc.Plan;

import java.util.ArrayList;
import java.util.List;

/**
 * A batch of commands that was executed in a {@link Plan}, and the outcomes to return once the plan
 * is published. The PostgreSQL engine publishes it after its database transaction has committed.
 */
public record Planned(Plan plan, List<Command> commands, List<Outcome> outcomes) {

    /**
     * The commands that the listeners of all members must see although they change neither keys nor
     * leases, encoded for {@link StoreMachine#publish(Plan, List)}.
     */
    public List<byte[]> announcements() {
        var announcements = new ArrayList<byte[]>(0);
        for (int i = 0; i < commands.size(); i++) {
            var command = commands.get(i).plain();
            if (outcomes.get(i) instanceof Outcome.Done && isAnnounced(command)) {
                announcements.add(Batch.encode(command));
            }
        }
        return announcements;
    }

    private static boolean isAnnounced(Command command) {
        return switch (command) {
            case Command.SetAlarm alarm -> true;
            case Command.ChangeAuth change -> true;
            case Command.IssueToken token -> true;
            case Command.CalledBy called -> isAnnounced(called.command());
            case Operation operation -> false;
            case Command.Compact compact -> false;
            case Command.LeaseGrant grant -> false;
            case Command.LeaseRevoke revoke -> false;
        };
    }
}
