package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.StatusResponse;
import dev.kaptan.state.mvcc.Alarms;
import dev.kaptan.state.store.StateStore;

/**
 * Builds a member's status response. The database sizes in it are heap sizes, because all data is
 * in memory.
 */
final class StatusResponseFactory {

    private final StateStore store;
    private final StorageQuota quota;
    private final ResponseHeaderFactory headers;

    StatusResponseFactory(StateStore store, StorageQuota quota, ResponseHeaderFactory headers) {
        this.store = store;
        this.quota = quota;
        this.headers = headers;
    }

    StatusResponse current() {
        var status = store.status();
        var size = store.local().size();
        var response =
                StatusResponse.newBuilder()
                        .setHeader(headers.current())
                        .setVersion(MaintenanceService.VERSION)
                        .setDbSize(size.live() + size.superseded())
                        .setDbSizeInUse(size.live())
                        .setDbSizeQuota(quota.bytes())
                        .setLeader(status.leader())
                        .setRaftIndex(status.appliedIndex())
                        .setRaftAppliedIndex(status.appliedIndex())
                        .setRaftTerm(status.term())
                        .setIsLearner(status.self().learner())
                        .setStorageVersion(MaintenanceService.CLUSTER_VERSION);
        if (status.leader() == 0) {
            response.addErrors(EtcdError.NO_LEADER.text());
        }
        store.readLocally()
                .alarms()
                .sorted()
                .forEach(each -> response.addErrors(formatAlarm(each)));
        return response.build();
    }

    /** Formats an alarm as etcd prints it. */
    private static String formatAlarm(Alarms.Alarm alarm) {
        return "memberID:%s alarm:%s "
                .formatted(
                        Long.toUnsignedString(alarm.member()),
                        AlarmRequestHandler.type(alarm.kind()).name());
    }
}
