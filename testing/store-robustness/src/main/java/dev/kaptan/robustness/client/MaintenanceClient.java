package dev.kaptan.robustness.client;

import dev.kaptan.etcd.api.ClusterGrpc;
import dev.kaptan.etcd.api.DefragmentRequest;
import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.Member;
import dev.kaptan.etcd.api.MemberAddRequest;
import dev.kaptan.etcd.api.MemberListRequest;
import dev.kaptan.etcd.api.MemberRemoveRequest;
import dev.kaptan.etcd.api.MemberUpdateRequest;
import dev.kaptan.etcd.api.MoveLeaderRequest;
import dev.kaptan.etcd.api.SnapshotRequest;
import dev.kaptan.etcd.api.StatusRequest;

import io.grpc.StatusRuntimeException;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Sends Maintenance and Cluster API calls to one member. Maintenance calls tolerate a member that
 * is down. Membership changes throw instead, so that replacing a member never stops halfway
 * unnoticed.
 */
public final class MaintenanceClient {

    private static final int TIMEOUT_SECONDS = 5;

    private final MemberClient client;

    public MaintenanceClient(MemberClient client) {
        this.client = client;
    }

    public boolean isLeader() {
        try {
            var status = stub().status(StatusRequest.getDefaultInstance());
            return status.getLeader() == status.getHeader().getMemberId();
        } catch (StatusRuntimeException down) {
            return false;
        }
    }

    /** Returns the member's ID, or 0 if it does not respond. */
    public long memberId() {
        try {
            return stub().status(StatusRequest.getDefaultInstance()).getHeader().getMemberId();
        } catch (StatusRuntimeException down) {
            return 0;
        }
    }

    /**
     * Transfers leadership and returns whether that succeeded. Only the leader accepts this call.
     */
    public boolean moveLeader(long to) {
        try {
            stub().moveLeader(MoveLeaderRequest.newBuilder().setTargetID(to).build());
            return true;
        } catch (StatusRuntimeException failed) {
            return false;
        }
    }

    /** Returns whether every member has started. A member has no name until it has. */
    public boolean allStarted() {
        return list().stream().noneMatch(member -> member.getName().isEmpty());
    }

    /** Returns the IDs of the members with the given peer URL, using a linearizable read. */
    public List<Long> membersAt(String peerUrl) {
        return list().stream()
                .filter(member -> member.getPeerURLsList().contains(peerUrl))
                .map(Member::getID)
                .toList();
    }

    public void remove(long member) {
        members().memberRemove(MemberRemoveRequest.newBuilder().setID(member).build());
    }

    public void add(String peerUrl) {
        members().memberAdd(MemberAddRequest.newBuilder().addPeerURLs(peerUrl).build());
    }

    public void updatePeerUrl(long member, String peerUrl) {
        members()
                .memberUpdate(
                        MemberUpdateRequest.newBuilder()
                                .setID(member)
                                .addPeerURLs(peerUrl)
                                .build());
    }

    public boolean defragment() {
        try {
            stub().defragment(DefragmentRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException failed) {
            return false;
        }
    }

    /** Reads a whole snapshot and returns its size in bytes; -1 if the stream broke. */
    public long snapshot() {
        try {
            long length = 0;
            var parts = stub().snapshot(SnapshotRequest.getDefaultInstance());
            while (parts.hasNext()) {
                length += parts.next().getBlob().size();
            }
            return length;
        } catch (StatusRuntimeException failed) {
            return -1;
        }
    }

    private List<Member> list() {
        var request = MemberListRequest.newBuilder().setLinearizable(true).build();
        return members().memberList(request).getMembersList();
    }

    private ClusterGrpc.ClusterBlockingStub members() {
        return ClusterGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private MaintenanceGrpc.MaintenanceBlockingStub stub() {
        return MaintenanceGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
