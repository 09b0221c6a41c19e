package dev.kaptan.standalone.store.members;

import dev.kaptan.etcd.api.ClusterGrpc;
import dev.kaptan.etcd.api.MemberAddRequest;
import dev.kaptan.etcd.api.MemberListRequest;
import dev.kaptan.etcd.api.MemberRemoveRequest;
import dev.kaptan.helpers.UserException;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreEndpoints;

import io.grpc.StatusRuntimeException;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A client for the store's cluster membership API. */
public final class StoreMembershipClient implements AutoCloseable {

    private static final long DEADLINE_SECONDS = 15;

    private final StoreClient store;

    /**
     * A store member.
     *
     * @param name empty until the member has started for the first time
     */
    public record Member(long id, String name, String peerUrl, List<URI> clientUrls) {

        public Member {
            clientUrls = List.copyOf(clientUrls);
        }

        public boolean hasStarted() {
            return !name.isEmpty();
        }

        private static Member of(dev.kaptan.etcd.api.Member member) {
            return new Member(
                    member.getID(),
                    member.getName(),
                    member.getPeerURLs(0),
                    member.getClientURLsList().stream().map(URI::create).toList());
        }
    }

    /**
     * Creates a client without connecting yet.
     *
     * @param endpoints must have TLS and a client certificate; members that do not respond are
     *     skipped
     * @throws IOException naming an unusable PEM file
     */
    public StoreMembershipClient(StoreEndpoints endpoints) throws IOException {
        var tls = endpoints.tls();
        if (tls == null || tls.identity() == null) {
            throw new UserException("store membership can only be changed over TLS");
        }
        store = StoreClient.of(endpoints);
    }

    /**
     * Lists all members with a linearizable read.
     *
     * @throws MembershipRequestException with each endpoint's error
     */
    public List<Member> list() {
        var request = MemberListRequest.newBuilder().setLinearizable(true).build();
        return call(stub -> stub.memberList(request)).getMembersList().stream()
                .map(Member::of)
                .toList();
    }

    /**
     * Adds a member, which does not vote until it has caught up.
     *
     * @throws MembershipRequestException with each endpoint's error
     */
    public void add(String peerUrl) {
        var request = MemberAddRequest.newBuilder().addPeerURLs(peerUrl).build();
        call(stub -> stub.memberAdd(request));
    }

    /**
     * Removes a member permanently.
     *
     * @throws MembershipRequestException with each endpoint's error
     */
    public void remove(long id) {
        var request = MemberRemoveRequest.newBuilder().setID(id).build();
        call(stub -> stub.memberRemove(request));
    }

    private <T> T call(Function<ClusterGrpc.ClusterBlockingStub, T> call) {
        var reasons = new ArrayList<String>();
        for (var uri : store.uris()) {
            try {
                return call.apply(
                        ClusterGrpc.newBlockingStub(store.channelTo(uri))
                                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS));
            } catch (StatusRuntimeException e) {
                var text = e.getStatus().getDescription();
                reasons.add(uri + ": " + (text == null ? e.getStatus().getCode() : text));
            }
        }
        throw new MembershipRequestException(String.join("; ", reasons));
    }

    @Override
    public void close() {
        store.close();
    }
}
