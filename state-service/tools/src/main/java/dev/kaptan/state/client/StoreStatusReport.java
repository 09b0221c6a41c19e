package dev.kaptan.state.client;

import dev.kaptan.etcd.api.AlarmMember;
import dev.kaptan.etcd.api.AlarmRequest;
import dev.kaptan.etcd.api.ClusterGrpc;
import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.Member;
import dev.kaptan.etcd.api.MemberListRequest;
import dev.kaptan.etcd.api.StatusResponse;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The status of each member of a store, as reported by that member. */
public record StoreStatusReport(List<MemberReport> members) {

    private static final List<String> UNKNOWN = List.of("UNKNOWN");

    /**
     * The status of one member.
     *
     * @param id the member ID as etcdctl prints it
     * @param endpoint its client URL, empty if it never advertised one
     * @param role leader, follower, learner, or unreachable
     * @param lag how many log entries it is behind the most advanced member
     * @param dbBytes the size of its data
     * @param alarms its alarms (NOSPACE or CORRUPT), or UNKNOWN if there is no quorum to ask
     * @param problem why it does not respond; empty if it does
     */
    public record MemberReport(
            String id,
            String name,
            String endpoint,
            String version,
            String role,
            long term,
            long revision,
            long appliedIndex,
            long lag,
            long dbBytes,
            List<String> alarms,
            String problem) {

        MemberReport withLag(long furthest) {
            return new MemberReport(
                    id,
                    name,
                    endpoint,
                    version,
                    role,
                    term,
                    revision,
                    appliedIndex,
                    problem.isEmpty() ? furthest - appliedIndex : 0,
                    dbBytes,
                    alarms,
                    problem);
        }
    }

    public StoreStatusReport {
        members = List.copyOf(members);
    }

    /**
     * Queries every known member, at its configured endpoint or else at its advertised URL.
     *
     * @throws StoreUnreachableException if none responds
     */
    public static StoreStatusReport of(StoreClient store) {
        var any = store.anyChannel();
        var alarms = alarms(any);
        var given = configuredEndpoints(store);
        var reports = new ArrayList<MemberReport>();
        for (var member : members(any)) {
            var endpoint = given.getOrDefault(member.getID(), advertised(member));
            var raised = alarms == null ? UNKNOWN : alarmsOf(alarms, member);
            reports.add(report(store, member, endpoint, raised));
        }
        long furthest = reports.stream().mapToLong(MemberReport::appliedIndex).max().orElse(0);
        return new StoreStatusReport(reports.stream().map(each -> each.withLag(furthest)).toList());
    }

    private static Map<Long, String> configuredEndpoints(StoreClient store) {
        var given = new HashMap<Long, String>();
        for (var uri : store.uris()) {
            try {
                given.put(store.status(uri).getHeader().getMemberId(), uri.toString());
            } catch (StatusRuntimeException silent) {
                // Skip this endpoint. Its member is queried later at its advertised URL.
            }
        }
        return given;
    }

    private static String advertised(Member member) {
        return member.getClientURLsCount() == 0 ? "" : member.getClientURLs(0);
    }

    /** Returns whether every member responds and none has an alarm. */
    public boolean healthy() {
        return members.stream()
                .allMatch(each -> each.problem().isEmpty() && each.alarms().isEmpty());
    }

    private static List<Member> members(Channel channel) {
        return ClusterGrpc.newBlockingStub(channel)
                .withDeadlineAfter(StoreClient.STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .memberList(MemberListRequest.getDefaultInstance())
                .getMembersList();
    }

    private static List<String> alarmsOf(List<AlarmMember> alarms, Member member) {
        return alarms.stream()
                .filter(each -> each.getMemberID() == member.getID())
                .map(each -> each.getAlarm().name())
                .toList();
    }

    /** Returns the active alarms, or null if the request fails, as it does without a quorum. */
    private static @Nullable List<AlarmMember> alarms(Channel channel) {
        var every = AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build();
        try {
            return MaintenanceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(StoreClient.STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .alarm(every)
                    .getAlarmsList();
        } catch (StatusRuntimeException e) {
            return null;
        }
    }

    private static MemberReport report(
            StoreClient store, Member member, String endpoint, List<String> alarms) {
        if (endpoint.isEmpty()) {
            return unreachableReport(
                    member, endpoint, alarms, "it has not advertised a client URL");
        }
        try {
            return reachableReport(member, endpoint, store.status(URI.create(endpoint)), alarms);
        } catch (StatusRuntimeException e) {
            return unreachableReport(member, endpoint, alarms, StoreClient.reason(e));
        }
    }

    private static MemberReport reachableReport(
            Member member, String endpoint, StatusResponse status, List<String> alarms) {
        boolean leads = status.getLeader() == status.getHeader().getMemberId();
        long applied = status.getRaftAppliedIndex();
        return new MemberReport(
                Long.toHexString(member.getID()),
                member.getName(),
                endpoint,
                status.getVersion(),
                status.getIsLearner() ? "learner" : leads ? "leader" : "follower",
                status.getRaftTerm(),
                status.getHeader().getRevision(),
                applied == 0 ? status.getRaftIndex() : applied,
                0,
                status.getDbSize(),
                alarms,
                "");
    }

    private static MemberReport unreachableReport(
            Member member, String endpoint, List<String> alarms, String problem) {
        return new MemberReport(
                Long.toHexString(member.getID()),
                member.getName(),
                endpoint,
                "",
                "unreachable",
                0,
                0,
                0,
                0,
                0,
                alarms,
                problem);
    }
}
