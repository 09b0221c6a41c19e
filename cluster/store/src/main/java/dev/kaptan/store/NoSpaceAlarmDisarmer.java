package dev.kaptan.store;

import dev.kaptan.state.mvcc.Alarms;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.node.StateNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disarms the store's NOSPACE alarm at startup, when a larger heap may have raised the quota.
 * Services cannot start while the alarm is active, because they all write.
 */
public final class NoSpaceAlarmDisarmer {

    private static final Logger LOG = LoggerFactory.getLogger(NoSpaceAlarmDisarmer.class);

    private NoSpaceAlarmDisarmer() {}

    /** Disarms the alarm once the store has a leader, if at least 10% of the quota is free. */
    public static void disarmIfBelowQuota(StateNode node) {
        var _ =
                node.store()
                        .readAsync()
                        .thenAccept(view -> disarm(node, view.alarms()))
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                LOG.warn(
                                        "Failed to check the store's NOSPACE alarm, which may still"
                                                + " be active",
                                        failure);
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
                LOG.info("The store is below its quota again, disarming the NOSPACE alarm");
                var _ = node.store().submit(new StoreCommand.SetAlarm(alarm, false));
            }
        }
    }
}
