package dev.kaptan.state.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.SnapshotRequest;
import dev.kaptan.etcd.api.WatchCreateRequest;
import dev.kaptan.etcd.api.WatchRequest;
import dev.kaptan.state.lease.ForwardingLeaseTracker;
import dev.kaptan.state.lease.Lessor;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.node.HistoryRetention;
import dev.kaptan.state.node.StateNode;
import dev.kaptan.state.node.StorageEngine;
import dev.kaptan.state.ratis.TestRaftGroup;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StoreStateMachine;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Tests the clients of one member, as follower and as leader, when the other two members go away.
 */
@Tag("nightly")
class IsolatedMemberTest {

    @TempDir private Path directory;
    private TestRaftGroup<List<CommandOutcome>, StoreStateMachine> group;
    private StateNode node;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws IOException {
        group = new TestRaftGroup<>(directory, 32 << 20, StoreStateMachine::new);
        group.assignAddresses("a", "b", "c");
        group.restart("b");
        group.restart("c");
        startNode();
    }

    private void startNode() throws IOException {
        StorageEngine engine =
                host -> {
                    var log = group.open("a", host);
                    var leases = new ForwardingLeaseTracker(new Lessor(System::nanoTime), log);
                    return new StorageEngine.RunningEngine(log, leases, () -> group.stop("a"));
                };
        var grpc =
                new GrpcSettings(
                        new InetSocketAddress("127.0.0.1", 0), null, Duration.ofMinutes(10));
        node =
                new StateNode(
                        engine,
                        grpc,
                        new HistoryRetention(Duration.ofMinutes(5), 0, 64 << 20),
                        () -> "");
        channel = ManagedChannelBuilder.forAddress("127.0.0.1", node.port()).usePlaintext().build();
    }

    @AfterEach
    void stop() throws InterruptedException {
        channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        node.close();
        group.close();
    }

    @Test
    void requireLeaderWatchesEndAndOthersResumeWithTheLeader() throws Exception {
        var patient = watch(channel);
        makeLeader("b");
        loseAndRestoreQuorum(patient);
        makeLeader("a");
        loseAndRestoreQuorum(patient);
        patient.cancel();
    }

    @Test
    void aMemberThatRestartsAloneRefusesABackupOfItsLastSnapshot() throws Exception {
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
        makeLeader("b");
        KVGrpc.newBlockingStub(channel).put(put);
        group.stop("b");
        group.stop("c");
        channel.shutdownNow();
        node.close();
        startNode();

        var backup =
                MaintenanceGrpc.newBlockingStub(channel)
                        .snapshot(SnapshotRequest.getDefaultInstance());

        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(backup::next)
                .matches(failure -> failure.getStatus().getCode() == Status.Code.UNAVAILABLE);
    }

    private void loseAndRestoreQuorum(WatchClient patient) throws Exception {
        int before = node.watchers();
        var needing = watch(RequireLeaderChannels.wrap(channel));
        group.stop("b");
        group.stop("c");
        RequireLeaderChannels.assertEndsWithNoLeader(needing.end());
        TestRaftGroup.await("its watch is gone", () -> node.watchers() == before);
        RequireLeaderChannels.assertEndsWithNoLeader(
                new WatchClient(RequireLeaderChannels.wrap(channel)).end());
        assertThat(patient.end()).isNotDone();

        group.restart("b");
        group.restart("c");
        TestRaftGroup.await("somebody leads", () -> node.store().leader() != 0);
        KVGrpc.newBlockingStub(channel)
                .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build());
        assertThat(patient.events(1)).hasSize(1);
        watch(RequireLeaderChannels.wrap(channel)).cancel();
        TestRaftGroup.await("nothing is left of it", () -> node.watchers() == before);
    }

    private void makeLeader(String name) {
        var desired = group.member(name).log();
        TestRaftGroup.await(
                name + " leads",
                () -> {
                    var leader = group.leader().log();
                    if (leader != desired) {
                        transfer(leader, desired.status().self().id());
                    }
                    return desired.status().isLeader()
                            && node.store().leader() == desired.status().self().id();
                });
    }

    private static void transfer(ReplicatedLog<?> leader, long to) {
        try {
            leader.membership().transferLeadership(to);
        } catch (MembershipException notYet) {
            // An election is in progress, or the member has not caught up.
        }
    }

    private static WatchClient watch(Channel channel) throws InterruptedException {
        var client = new WatchClient(channel);
        client.send(
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8("k"))));
        assertThat(client.next().getCreated()).isTrue();
        return client;
    }
}
