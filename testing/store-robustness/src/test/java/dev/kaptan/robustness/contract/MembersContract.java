package dev.kaptan.robustness.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.etcd.api.ClusterGrpc;
import dev.kaptan.etcd.api.HashKVRequest;
import dev.kaptan.etcd.api.HashKVResponse;
import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.Member;
import dev.kaptan.etcd.api.MemberAddRequest;
import dev.kaptan.etcd.api.MemberListRequest;
import dev.kaptan.etcd.api.MemberPromoteRequest;
import dev.kaptan.etcd.api.MemberRemoveRequest;
import dev.kaptan.etcd.api.MemberUpdateRequest;
import dev.kaptan.etcd.api.MoveLeaderRequest;
import dev.kaptan.etcd.api.StatusRequest;
import dev.kaptan.testing.Polling;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Tests the membership API without actually adding or removing members. */
abstract class MembersContract extends ContractSupport {

    private static final long UNKNOWN_MEMBER_ID = 424242;
    private static final String UNREACHABLE_URL = "http://127.0.0.1:1";

    /** The error of an engine that does not support membership changes. */
    private static final String UNSUPPORTED_MESSAGE =
            "kaptan: this engine does not support membership changes";

    @Test
    void aLinearizableListReturnsTheSameMembers() {
        var request = MemberListRequest.newBuilder().setLinearizable(true).build();
        assertThat(members()).isNotEmpty();
        var channels = channels();
        try {
            for (var channel : channels) {
                assertThat(cluster(channel).memberList(request).getMembersList())
                        .containsExactlyInAnyOrderElementsOf(members());
            }
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    @Test
    void rejectsChangesToUnknownMembers() {
        assertChangeRejected(
                () -> updatePeerUrl(UNKNOWN_MEMBER_ID, UNREACHABLE_URL),
                Status.Code.NOT_FOUND,
                "etcdserver: member not found");
        assertChangeRejected(
                () ->
                        cluster()
                                .memberRemove(
                                        MemberRemoveRequest.newBuilder()
                                                .setID(UNKNOWN_MEMBER_ID)
                                                .build()),
                Status.Code.NOT_FOUND,
                "etcdserver: member not found");
        assertChangeRejected(
                () ->
                        cluster()
                                .memberPromote(
                                        MemberPromoteRequest.newBuilder()
                                                .setID(UNKNOWN_MEMBER_ID)
                                                .build()),
                Status.Code.NOT_FOUND,
                "etcdserver: member not found");
    }

    @Test
    void rejectsDuplicateAddsAndPromotionOfNonLearners() {
        var one = members().getFirst();
        assertChangeRejected(
                () ->
                        cluster()
                                .memberAdd(
                                        MemberAddRequest.newBuilder()
                                                .addAllPeerURLs(one.getPeerURLsList())
                                                .build()),
                Status.Code.FAILED_PRECONDITION,
                "etcdserver: Peer URLs already exists");
        assertChangeRejected(
                () ->
                        cluster()
                                .memberPromote(
                                        MemberPromoteRequest.newBuilder()
                                                .setID(one.getID())
                                                .build()),
                Status.Code.FAILED_PRECONDITION,
                "etcdserver: can only promote a learner member");
    }

    @Test
    void requiresUniquePeerUrls() {
        var all = members();
        var one = all.getFirst();
        for (var other : all.subList(1, all.size())) {
            assertChangeRejected(
                    () -> updatePeerUrl(one.getID(), other.getPeerURLs(0)),
                    Status.Code.FAILED_PRECONDITION,
                    "etcdserver: Peer URLs already exists");
        }
        if (store().supportsMembershipChanges()) {
            assertThat(updatePeerUrl(one.getID(), one.getPeerURLs(0)))
                    .containsExactlyInAnyOrderElementsOf(all);
        }
    }

    /** The other members cannot reach it at the new URL, and reconnect once the URL is restored. */
    @Test
    void aPeerUrlCanBeUpdated() throws InterruptedException {
        var before = members();
        var mover = before.getFirst();
        if (!store().supportsMembershipChanges()) {
            assertRejected(
                    () -> updatePeerUrl(mover.getID(), UNREACHABLE_URL),
                    Status.Code.UNIMPLEMENTED,
                    UNSUPPORTED_MESSAGE);
            return;
        }
        assertThat(updatePeerUrl(mover.getID(), UNREACHABLE_URL))
                .filteredOn(each -> each.getPeerURLsList().contains(UNREACHABLE_URL))
                .extracting(Member::getID)
                .containsExactly(mover.getID());
        store().put(key("a"), "without it");
        assertThat(updatePeerUrl(mover.getID(), mover.getPeerURLs(0)))
                .containsExactlyInAnyOrderElementsOf(before);
        var revision = store().put(key("a"), "with it");
        for (var channel : channels()) {
            assertThat(hash(maintenance(channel), revision).getHeader().getRevision())
                    .isGreaterThanOrEqualTo(revision);
            channel.shutdownNow();
        }
    }

    @Test
    void onlyTheLeaderMovesLeadershipAndOnlyToMembers() {
        var request = MoveLeaderRequest.newBuilder().setTargetID(UNKNOWN_MEMBER_ID).build();
        int leaders = 0;
        var channels = channels();
        try {
            for (var channel : channels) {
                var maintenance = maintenance(channel);
                var status = maintenance.status(StatusRequest.getDefaultInstance());
                if (status.getLeader() == status.getHeader().getMemberId()) {
                    leaders++;
                    assertChangeRejected(
                            () -> maintenance.moveLeader(request),
                            Status.Code.FAILED_PRECONDITION,
                            "etcdserver: bad leader transferee");
                } else {
                    assertRejected(
                            () -> maintenance.moveLeader(request),
                            Status.Code.FAILED_PRECONDITION,
                            "etcdserver: not leader");
                }
            }
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
        assertThat(leaders).isEqualTo(1);
    }

    @Test
    void allMembersHoldTheSameData() throws InterruptedException {
        long revision = store().put(key("a"), "1");
        var hashes = new ArrayList<Integer>();
        for (var channel : channels()) {
            hashes.add(hash(maintenance(channel), revision).getHash());
            channel.shutdownNow();
        }
        assertThat(hashes).hasSize(store().members().size()).containsOnly(hashes.getFirst());
    }

    private void assertChangeRejected(ThrowingCallable call, Status.Code code, String text) {
        if (store().supportsMembershipChanges()) {
            assertRejected(call, code, text);
        } else {
            assertRejected(call, Status.Code.UNIMPLEMENTED, UNSUPPORTED_MESSAGE);
        }
    }

    /** Retries, because a member may not have applied the revision yet. */
    private static HashKVResponse hash(
            MaintenanceGrpc.MaintenanceBlockingStub maintenance, long revision) {
        Polling.await("revision " + revision)
                .until(() ->
                        maintenance
                                        .status(StatusRequest.getDefaultInstance())
                                        .getHeader()
                                        .getRevision()
                                >= revision);
        return maintenance.hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
    }

    private List<Member> updatePeerUrl(long member, String peerUrl) {
        var request = MemberUpdateRequest.newBuilder().setID(member).addPeerURLs(peerUrl).build();
        return cluster().memberUpdate(request).getMembersList();
    }

    private List<Member> members() {
        return cluster().memberList(MemberListRequest.getDefaultInstance()).getMembersList();
    }

    private ClusterGrpc.ClusterBlockingStub cluster() {
        return cluster(store().channel());
    }

    private static ClusterGrpc.ClusterBlockingStub cluster(ManagedChannel channel) {
        return ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(20, TimeUnit.SECONDS);
    }

    private List<ManagedChannel> channels() {
        return store().members().stream()
                .map(member ->
                        ManagedChannelBuilder.forAddress("127.0.0.1", member.port())
                                .usePlaintext()
                                .build())
                .toList();
    }

    private static MaintenanceGrpc.MaintenanceBlockingStub maintenance(ManagedChannel channel) {
        return MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(20, TimeUnit.SECONDS);
    }
}
