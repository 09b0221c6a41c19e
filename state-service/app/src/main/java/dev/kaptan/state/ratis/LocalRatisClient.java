package dev.kaptan.state.ratis;

import dev.kaptan.service.concurrent.Futures;

import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Calls this process's Ratis server as a Ratis client would. */
final class LocalRatisClient {

    private static final long PURGE_TIMEOUT_MILLIS = 60_000;

    private final RaftServer server;
    private final RaftGroupId group;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();

    LocalRatisClient(RaftServer server, RaftGroupId group) {
        this.server = server;
        this.group = group;
    }

    /** Appends an entry if this member is the leader. The future never fails. */
    CompletableFuture<AppendOutcome> append(ProposedEntry entry, ClientId proposer, long callId) {
        var request =
                RaftClientRequest.newBuilder()
                        .setClientId(proposer)
                        .setServerId(server.getId())
                        .setGroupId(group)
                        .setCallId(callId)
                        .setMessage(entry)
                        .setType(RaftClientRequest.writeRequestType())
                        .build();
        try {
            return division()
                    .submitClientRequestAsync(request)
                    .handle((reply, failure) -> outcome(entry, reply, failure));
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.completedFuture(outcome(entry, null, e));
        }
    }

    /**
     * Returns Ratis' server object for this Raft group. Calling it directly avoids a thread switch
     * per entry.
     */
    private RaftClientAsynchronousProtocol division() throws IOException {
        return (RaftClientAsynchronousProtocol) server.getDivision(group);
    }

    /** Appends an empty entry, which every state machine ignores. */
    CompletableFuture<AppendOutcome> appendEmpty() {
        return append(new ProposedEntry(new byte[0]), client, calls.incrementAndGet());
    }

    /**
     * Purges the log entries that the latest snapshot covers. Ratis purges only after a snapshot
     * request, which it rejects if there are no new entries, so this appends an empty entry first.
     * Followers purge as further entries arrive.
     */
    void purge() throws IOException {
        appendEmpty().join();
        server.snapshotManagementAsync(
                SnapshotManagementRequest.newCreate(
                        client,
                        server.getId(),
                        group,
                        calls.incrementAndGet(),
                        PURGE_TIMEOUT_MILLIS,
                        1));
    }

    /**
     * Replaces the voters and learners, provided that the current ones are still {@code voters} and
     * {@code learners} (compare-and-set).
     */
    CompletableFuture<RaftClientReply> reconfigure(
            Collection<RaftPeer> voters,
            Collection<RaftPeer> learners,
            List<RaftPeer> newVoters,
            List<RaftPeer> newLearners)
            throws IOException {
        var arguments =
                SetConfigurationRequest.Arguments.newBuilder()
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .setServersInCurrentConf(List.copyOf(voters))
                        .setListenersInCurrentConf(List.copyOf(learners))
                        .setServersInNewConf(newVoters)
                        .setListenersInNewConf(newLearners)
                        .build();
        return server.setConfigurationAsync(
                new SetConfigurationRequest(
                        client, server.getId(), group, calls.incrementAndGet(), arguments));
    }

    CompletableFuture<RaftClientReply> transferLeadership(RaftPeerId to, Duration timeout)
            throws IOException {
        return server.transferLeadershipAsync(
                new TransferLeadershipRequest(
                        client,
                        server.getId(),
                        group,
                        calls.incrementAndGet(),
                        to,
                        timeout.toMillis()));
    }

    /**
     * Converts Ratis' reply to an outcome. Ratis may report "not the leader" even after it has
     * appended the entry, so this also checks {@link ProposedEntry#mayBeInTheLog}.
     */
    private static AppendOutcome outcome(
            ProposedEntry entry, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (reply != null && reply.isSuccess()) {
            return AppendOutcome.COMMITTED;
        }
        if (entry.mayBeInTheLog()) {
            return AppendOutcome.OPEN;
        }
        return failure == null || Futures.cause(failure) instanceof ServerNotReadyException
                ? AppendOutcome.NOT_APPENDED
                : AppendOutcome.STOPPED;
    }
}
