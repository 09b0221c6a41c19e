package dev.kaptan.cli.store;

import dev.kaptan.state.mvcc.Alarms;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.node.StateNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The alarm that a full store has raised. Services cannot start while it stands, as each of them
 * writes; a start may have brought a larger heap.
 */
final class NoSpaceAlarm {

    private static final Logger LOG = LoggerFactory.getLogger(NoSpaceAlarm.class);

    private NoSpaceAlarm() {}

    /** Disarms the alarm, once the store has a leader, if a tenth of the quota is free. */
    static void disarmWhereThereIsRoom(StateNode node) {
        var _ =
                node.store()
                        .readLater()
                        .thenAccept(view -> disarm(node, view.alarms()))
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                LOG.warn("a full store's alarm may still stand", failure);
                            }
                        });
    }

    private static void disarm(StateNode node, Alarms alarms) {
        var size = node.store().local().size();
        if (size.live() + size.superseded() > node.quotaBytes() / 10 * 9) {
            return;
        }
        for (var alarm : alarms.sorted()) {
            if (alarm.kind() == Alarms.AlarmKind.NO_SPACE) {
                LOG.info("the store has room again: its alarm is disarmed");
                var _ = node.store().submit(new StoreCommand.SetAlarm(alarm, false));
            }
        }
    }
}
