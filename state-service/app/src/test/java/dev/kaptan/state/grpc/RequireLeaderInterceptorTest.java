package dev.kaptan.state.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.ElectionGrpc;
import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.LeaderRequest;
import dev.kaptan.etcd.api.LeaderResponse;
import dev.kaptan.etcd.api.LeaseGrpc;
import dev.kaptan.etcd.api.LeaseKeepAliveRequest;
import dev.kaptan.etcd.api.LeaseKeepAliveResponse;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.WatchCreateRequest;
import dev.kaptan.etcd.api.WatchRequest;
import dev.kaptan.state.node.StateNode;
import dev.kaptan.state.ratis.TestRaftGroup;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Tests clients with and without the require-leader option when a member loses its leader. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RequireLeaderInterceptorTest {

    private LeaderlessNode member;
    private LeaderlessLog<?> log;
    private StateNode node;
    private ManagedChannel channel;
    private Channel needing;

    @BeforeAll
    void start() throws IOException {
        member = LeaderlessNode.start();
        log = member.log();
        node = member.node();
        channel = ManagedChannelBuilder.forAddress("127.0.0.1", node.port()).usePlaintext().build();
        needing = RequireLeaderChannels.wrap(channel);
    }

    @AfterAll
    void stop() {
        channel.shutdownNow();
        member.close();
    }

    @BeforeEach
    void restoreLeader() {
        log.restoreLeader();
    }

    @Test
    void rejectsRequireLeaderCallsWithoutALeader() {
        put(needing, "there is one");
        log.loseLeader();
        assertThat(catchThrowable(() -> put(needing, "there is none")))
                .satisfies(RequireLeaderChannels::assertNoLeaderError);
        put(channel, "does not ask");
        put(RequireLeaderChannels.withHeader("false", channel), "does not ask either");
        log.restoreLeader();
        put(needing, "there is one again");
    }

    @Test
    void rejectsRequireLeaderStreamsWithoutALeader() {
        log.loseLeader();
        RequireLeaderChannels.assertEndsWithNoLeader(new WatchClient(needing).end());
        RequireLeaderChannels.assertEndsWithNoLeader(keepAlive(needing).end());
        RequireLeaderChannels.assertEndsWithNoLeader(observe(needing));
    }

    @Test
    void endsAndCleansUpRequireLeaderStreamsWhenTheLeaderIsLost() throws Exception {
        var patient = new WatchClient(channel);
        watch(patient, "k");
        var patientKeepAlive = keepAlive(channel);
        int others = node.watchers();
        var watching = new WatchClient(needing);
        watch(watching, "k");
        var stalled = new WatchClient(needing);
        watch(stalled, "k");
        stalled.stopReading();
        var keepingAlive = keepAlive(needing);
        var observing = observe(needing);
        TestRaftGroup.await("all watch", () -> node.watchers() == others + 3);

        log.loseLeader();
        RequireLeaderChannels.assertEndsWithNoLeader(watching.end());
        RequireLeaderChannels.assertEndsWithNoLeader(stalled.end());
        RequireLeaderChannels.assertEndsWithNoLeader(keepingAlive.end());
        RequireLeaderChannels.assertEndsWithNoLeader(observing);
        TestRaftGroup.await("their watches are gone", () -> node.watchers() == others);

        put(channel, "k");
        assertThat(patient.events(1)).hasSize(1);
        patientKeepAlive.send(LeaseKeepAliveRequest.newBuilder().setID(1).build());
        patientKeepAlive.startReading();
        TestRaftGroup.await("it is answered", () -> patientKeepAlive.responseCount() == 1);
        assertThat(patient.end()).isNotDone();
        assertThat(patientKeepAlive.end()).isNotDone();
        patient.cancel();
    }

    private static void watch(WatchClient client, String key) throws InterruptedException {
        client.send(
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8(key))));
        assertThat(client.next().getCreated()).isTrue();
    }

    private static void put(Channel channel, String key) {
        KVGrpc.newBlockingStub(channel)
                .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
    }

    private static PausedStreamClient<LeaseKeepAliveRequest, LeaseKeepAliveResponse> keepAlive(
            Channel channel) {
        var client = new PausedStreamClient<LeaseKeepAliveRequest, LeaseKeepAliveResponse>();
        LeaseGrpc.newStub(channel).leaseKeepAlive(client);
        return client;
    }

    private static CompletableFuture<Void> observe(Channel channel) {
        var client = new PausedStreamClient<LeaderRequest, LeaderResponse>();
        var election = LeaderRequest.newBuilder().setName(ByteString.copyFromUtf8("e")).build();
        ElectionGrpc.newStub(channel).observe(election, client);
        return client.end();
    }
}
