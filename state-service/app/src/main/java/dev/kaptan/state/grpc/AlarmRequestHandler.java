package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.AlarmMember;
import dev.kaptan.etcd.api.AlarmRequest;
import dev.kaptan.etcd.api.AlarmResponse;
import dev.kaptan.etcd.api.AlarmType;
import dev.kaptan.state.mvcc.Alarms;
import dev.kaptan.state.mvcc.CommandResult;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.StateStore;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Lists, activates and deactivates alarms. */
final class AlarmRequestHandler {

    private final StateStore store;
    private final CallAuthorizer authorizer;
    private final ResponseHeaderFactory headers;

    AlarmRequestHandler(
            StateStore store, CallAuthorizer authorizer, ResponseHeaderFactory headers) {
        this.store = store;
        this.authorizer = authorizer;
        this.headers = headers;
    }

    static AlarmType type(Alarms.AlarmKind kind) {
        return switch (kind) {
            case NO_SPACE -> AlarmType.NOSPACE;
            case CORRUPT -> AlarmType.CORRUPT;
        };
    }

    AlarmResponse handle(AlarmRequest request) {
        var kind = kind(request.getAlarm());
        var alarms =
                switch (request.getAction()) {
                    case GET -> active(kind);
                    case ACTIVATE -> set(request.getMemberID(), kind, true);
                    case DEACTIVATE -> set(request.getMemberID(), kind, false);
                    case UNRECOGNIZED -> List.<Alarms.Alarm>of();
                };
        var response = AlarmResponse.newBuilder().setHeader(headers.current());
        for (var alarm : alarms) {
            response.addAlarms(
                    AlarmMember.newBuilder()
                            .setMemberID(alarm.member())
                            .setAlarm(type(alarm.kind())));
        }
        return response.build();
    }

    private List<Alarms.Alarm> active(Alarms.@Nullable AlarmKind kind) {
        return store.read().alarms().sorted().stream()
                .filter(each -> kind == null || each.kind() == kind)
                .toList();
    }

    /**
     * Activates or deactivates alarms and returns those that changed. For deactivation, member 0
     * matches all members and a null kind matches all kinds.
     */
    private List<Alarms.Alarm> set(long member, Alarms.@Nullable AlarmKind kind, boolean active) {
        authorizer.requireAdmin();
        var changed = new ArrayList<Alarms.Alarm>();
        for (var alarm : selectAlarms(member, kind, active)) {
            var done =
                    store.execute(authorizer.withCaller(new StoreCommand.SetAlarm(alarm, active)));
            if (((CommandResult.AlarmSet) done.result()).alarm() instanceof Alarms.Alarm set) {
                changed.add(set);
            }
        }
        return changed;
    }

    private List<Alarms.Alarm> selectAlarms(
            long member, Alarms.@Nullable AlarmKind kind, boolean active) {
        if (active) {
            return kind == null ? List.of() : List.of(new Alarms.Alarm(member, kind));
        }
        return active(kind).stream()
                .filter(each -> member == 0 || each.member() == member)
                .toList();
    }

    private static Alarms.@Nullable AlarmKind kind(AlarmType type) {
        return switch (type) {
            case NOSPACE -> Alarms.AlarmKind.NO_SPACE;
            case CORRUPT -> Alarms.AlarmKind.CORRUPT;
            case NONE, UNRECOGNIZED -> null;
        };
    }
}
