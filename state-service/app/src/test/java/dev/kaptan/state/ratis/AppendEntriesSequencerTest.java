package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/**
 * Sends requests to a real follower while earlier ones are still unwritten. The test acts as the
 * leaders and blocks the follower's writes by holding its log lock.
 */
@Timeout(120)
class AppendEntriesSequencerTest {

    private static final RaftPeer FOLLOWER = RaftPeer.newBuilder().setId("follower").build();
    private static final RaftPeer LEADER = RaftPeer.newBuilder().setId("leader").build();
    private static final RaftGroupId GROUP = RaftGroupId.randomId();

    private final List<CompletableFuture<AppendEntriesReplyProto>> responses = new ArrayList<>();
    private RaftServer server;
    private RaftServer gated;
    private RaftLogBase log;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        var properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new SingleMemberRpc.SingleMemberRpcType());
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        // Prevent the follower from starting an election.
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_DAY);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_DAY.multiply(2));
        server =
                RaftServer.newBuilder()
                        .setServerId(FOLLOWER.getId())
                        .setGroup(RaftGroup.valueOf(GROUP, FOLLOWER, LEADER))
                        .setProperties(properties)
                        .setStateMachine(new BaseStateMachine())
                        .build();
        server.start();
        log = (RaftLogBase) server.getDivision(GROUP).getRaftLog();
        var space = new DiskSpaceGuard(directory, 1 << 20, _ -> 1L << 40);
        space.initialize();
        gated = DiskSpaceInterceptor.wrap(server, space, _ -> {});
        gated.appendEntriesAsync(request(1, 0, 1).clearPreviousLog().build()).join();
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void aResentRequestWithMoreEntriesIsWrittenBeforeItIsAcknowledged() throws IOException {
        try (var _ = log.readLock()) {
            send(request(1, 1, 1));
            send(request(1, 1, 3));
            send(request(1, 4, 1));
        }
        assertThat(acknowledged()).containsExactly(1L, 3L, 4L);
        assertThat(terms()).containsExactly(1L, 1L, 1L, 1L, 1L);
    }

    @Test
    void theEntriesOfTheNextLeaderReplaceThoseThatWereBeingWritten() throws IOException {
        try (var _ = log.readLock()) {
            send(request(1, 1, 2));
            send(request(2, 1, 2));
        }
        assertThat(acknowledged()).containsExactly(2L, 2L);
        assertThat(terms()).containsExactly(1L, 2L, 2L);
    }

    @Test
    void aHeartbeatCommitsNoEntryThatIsAboutToBeReplaced() throws IOException {
        gated.appendEntriesAsync(request(1, 1, 2).build()).join();
        var heartbeat =
                request(2, 3, 0)
                        .setPreviousLog(TermIndex.valueOf(2, 2).toProto())
                        .setLeaderCommit(2)
                        .build();
        CompletableFuture<AppendEntriesReplyProto> beside;
        try (var _ = log.readLock()) {
            send(request(2, 1, 2));
            beside = gated.appendEntriesAsync(heartbeat);
        }
        assertThat(beside.join().getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(acknowledged()).containsExactly(2L);
        assertThat(log.getLastCommittedIndex()).isLessThan(1);

        gated.appendEntriesAsync(heartbeat).join();
        assertThat(log.getLastCommittedIndex()).isEqualTo(2);
    }

    @Test
    void aHeartbeatWithoutAPreviousEntryCommitsNothing() throws IOException {
        send(request(1, 0, 0).clearPreviousLog().setLeaderCommit(0));
        assertThat(responses.removeFirst().join().getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(log.getLastCommittedIndex()).isNegative();

        gated.appendEntriesAsync(request(1, 1, 0).setLeaderCommit(0).build()).join();
        assertThat(log.getLastCommittedIndex()).isZero();
    }

    @Test
    void aHeartbeatConcurrentWithEntriesDoesNotCommitTheFirstEntry() throws IOException {
        var heartbeat = request(1, 1, 0).setLeaderCommit(0).build();
        CompletableFuture<AppendEntriesReplyProto> beside;
        try (var _ = log.readLock()) {
            send(request(1, 1, 1));
            beside = gated.appendEntriesAsync(heartbeat);
        }
        assertThat(beside.join().getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(acknowledged()).containsExactly(1L);
        assertThat(log.getLastCommittedIndex()).isNegative();
    }

    @Test
    void entriesFromTheStartOfTheLogCommitNoneAfterThem() throws IOException {
        gated.appendEntriesAsync(request(1, 1, 2).build()).join();
        send(request(1, 0, 1).clearPreviousLog().setLeaderCommit(2));
        assertThat(acknowledged()).containsExactly(0L);
        assertThat(log.getLastCommittedIndex()).isZero();
    }

    @Test
    void aFailedRequestDoesNotBlockOthers() throws IOException {
        var ofAnotherGroup = request(1, 1, 1);
        ofAnotherGroup.getServerRequestBuilder().setRaftGroupId(proto(RaftGroupId.randomId()));
        assertThat(gated.appendEntriesAsync(ofAnotherGroup.build())).isCompletedExceptionally();
        send(request(1, 1, 2));
        assertThat(acknowledged()).containsExactly(2L);
    }

    private void send(AppendEntriesRequestProto.Builder request) throws IOException {
        responses.add(gated.appendEntriesAsync(request.build()));
    }

    private List<Long> acknowledged() {
        return responses.stream().map(response -> response.join().getMatchIndex()).toList();
    }

    /** Returns the term of every entry in the log. */
    private List<Long> terms() {
        return LongStream.range(0, log.getNextIndex())
                .mapToObj(index -> log.getTermIndex(index).getTerm())
                .toList();
    }

    /** Entries of one term that follow an entry of the first term. */
    private static AppendEntriesRequestProto.Builder request(long term, long first, int count) {
        var request =
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(
                                RaftRpcRequestProto.newBuilder()
                                        .setRequestorId(LEADER.getId().toByteString())
                                        .setRaftGroupId(proto(GROUP)))
                        .setLeaderTerm(term)
                        .setLeaderCommit(-1)
                        .setPreviousLog(TermIndex.valueOf(1, first - 1).toProto());
        for (long index = first; index < first + count; index++) {
            var content =
                    StateMachineLogEntryProto.newBuilder()
                            .setClientId(ClientId.randomId().toByteString());
            request.addEntries(
                    LogEntryProto.newBuilder()
                            .setTerm(term)
                            .setIndex(index)
                            .setStateMachineLogEntry(content));
        }
        return request;
    }

    private static RaftGroupIdProto proto(RaftGroupId group) {
        return RaftGroupIdProto.newBuilder().setId(group.toByteString()).build();
    }
}
