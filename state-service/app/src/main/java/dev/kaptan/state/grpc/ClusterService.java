package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.ClusterGrpc;
import dev.kaptan.etcd.api.Member;
import dev.kaptan.etcd.api.MemberAddRequest;
import dev.kaptan.etcd.api.MemberAddResponse;
import dev.kaptan.etcd.api.MemberListRequest;
import dev.kaptan.etcd.api.MemberListResponse;
import dev.kaptan.etcd.api.MemberPromoteRequest;
import dev.kaptan.etcd.api.MemberPromoteResponse;
import dev.kaptan.etcd.api.MemberRemoveRequest;
import dev.kaptan.etcd.api.MemberRemoveResponse;
import dev.kaptan.etcd.api.MemberUpdateRequest;
import dev.kaptan.etcd.api.MemberUpdateResponse;
import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.store.StateStore;

import io.grpc.stub.StreamObserver;

import java.util.List;

/** Lists and changes the members (etcd's Cluster service). */
final class ClusterService extends ClusterGrpc.ClusterImplBase {

    private final StateStore store;
    private final CallAuthorizer authorizer;
    private final ResponseHeaderFactory headers;
    private final UnaryCallRunner calls;
    private final String clientUrl;

    /** Creates the service. {@code clientUrl} is the URL at which clients reach this member. */
    ClusterService(
            StateStore store,
            CallAuthorizer authorizer,
            ResponseHeaderFactory headers,
            UnaryCallRunner calls,
            String clientUrl) {
        this.store = store;
        this.authorizer = authorizer;
        this.headers = headers;
        this.calls = calls;
        this.clientUrl = clientUrl;
    }

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    if (request.getLinearizable()) {
                        store.read();
                    }
                    return MemberListResponse.newBuilder()
                            .setHeader(headers.current())
                            .addAllMembers(members())
                            .build();
                });
    }

    @Override
    public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    authorizer.requireAdmin();
                    var url = requireSingleUrl(request.getPeerURLsList());
                    var added = store.membership().add(url, request.getIsLearner());
                    return MemberAddResponse.newBuilder()
                            .setHeader(headers.current())
                            .setMember(member(added))
                            .addAllMembers(members())
                            .build();
                });
    }

    @Override
    public void memberRemove(
            MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    authorizer.requireAdmin();
                    store.membership().remove(request.getID());
                    return MemberRemoveResponse.newBuilder()
                            .setHeader(headers.current())
                            .addAllMembers(members())
                            .build();
                });
    }

    @Override
    public void memberUpdate(
            MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    authorizer.requireAdmin();
                    var url = requireSingleUrl(request.getPeerURLsList());
                    store.membership().updatePeerUrl(request.getID(), url);
                    return MemberUpdateResponse.newBuilder()
                            .setHeader(headers.current())
                            .addAllMembers(members())
                            .build();
                });
    }

    @Override
    public void memberPromote(
            MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> client) {
        calls.respondBlocking(
                client,
                () -> {
                    authorizer.requireAdmin();
                    store.membership().promote(request.getID());
                    return MemberPromoteResponse.newBuilder()
                            .setHeader(headers.current())
                            .addAllMembers(members())
                            .build();
                });
    }

    /** Returns the only peer URL. Unlike etcd, Kaptan rejects several URLs for one member. */
    private static String requireSingleUrl(List<String> urls) {
        if (urls.size() != 1) {
            throw EtcdError.MEMBER_BAD_URLS.exception();
        }
        return urls.getFirst();
    }

    private List<Member> members() {
        return store.status().members().stream().map(this::member).toList();
    }

    private Member member(LogStatus.Member member) {
        var response =
                Member.newBuilder()
                        .setID(member.id())
                        .addPeerURLs(member.peerUrl())
                        .addAllClientURLs(member.clientUrls())
                        .setIsLearner(member.learner());
        if (member.name() != null) {
            response.setName(member.name());
        }
        if (member.id() == store.status().self().id() && member.clientUrls().isEmpty()) {
            response.addClientURLs(clientUrl);
        }
        return response.build();
    }
}
