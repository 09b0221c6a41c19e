package dev.kaptan.state.ratis;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;

/**
 * Sends log entries and the commit index to one follower. If a client of that follower is waiting,
 * a new commit index is sent immediately; otherwise it goes with the next entry. Ratis' own
 * appender always waits for the next entry or heartbeat, which can take 400 ms.
 */
final class CommitNotifyingAppender extends GrpcLogAppender {

    /**
     * The heartbeat interval. It is shorter than Ratis' 400 ms, so that a brief pause is less
     * likely to trigger an election.
     */
    private static final long HEARTBEAT_MILLIS = 150;

    /** The maximum delay in sending the commit index to a follower that has no waiting client. */
    private static final long LAG_MILLIS = 5;

    /** The delay before resending a snapshot to a reachable follower that did not install it. */
    private static final long SNAPSHOT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A follower that has not responded for longer than this is considered down. */
    private static final long UNRESPONSIVE_MILLIS = 1_000;

    private final AwaitForSignal signal = new StickySignal();
    private final FollowerWaitTracker waiters;
    private final PeerTrafficMeter trafficMeter;
    private final FollowerStartupTracker catchUpState;
    private volatile long notifiedCommit = -1;

    /** When the last snapshot was sent. Only the appender thread uses this and the next field. */
    private long snapshotSentAt = System.nanoTime() - SNAPSHOT_PAUSE_NANOS;

    private boolean snapshotDeferred;

    CommitNotifyingAppender(
            RaftServer.Division server,
            LeaderState leaderState,
            FollowerInfo follower,
            FollowerWaitTracker waiters,
            PeerTrafficMeter trafficMeter) {
        super(server, new MeteredLeaderState(leaderState, trafficMeter), follower);
        this.waiters = waiters;
        this.trafficMeter = trafficMeter;
        this.catchUpState = new FollowerStartupTracker(new RaftGroupView(server), follower);
    }

    @Override
    public void start() {
        waiters.add(this);
        super.start();
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        waiters.remove(this);
        return super.stopAsync();
    }

    /** Returns the highest commit index sent to the follower. */
    long notifiedCommit() {
        return notifiedCommit;
    }

    @Override
    public boolean shouldSendAppendEntries() {
        return hasUnsentCommit() && graceMillis() <= 0 || super.shouldSendAppendEntries();
    }

    /**
     * Wakes the appender only if it has entries to send or is stopping. Ratis calls this after
     * every reply and commit. A new commit index needs no wake-up, because {@link
     * #getHeartbeatWaitTimeMs} already shortens the appender's wait for it.
     */
    @Override
    public void notifyLogAppender() {
        if (shouldSendAppendEntries() || !isRunning()) {
            super.notifyLogAppender();
        }
    }

    /**
     * Returns the time until the next heartbeat. The time is shorter if the follower needs a new
     * commit index and there are no entries to send it with.
     */
    @Override
    public long getHeartbeatWaitTimeMs() {
        long untilHeartbeat =
                Math.min(super.getHeartbeatWaitTimeMs(), HEARTBEAT_MILLIS - millisSinceLastSend());
        if (hasAppendEntries() || getFollower().getNextIndex() - 1 <= notifiedCommit) {
            return untilHeartbeat;
        }
        long grace = graceMillis();
        return hasUnsentCommit() || grace > 0 ? Math.min(untilHeartbeat, grace) : untilHeartbeat;
    }

    /**
     * Returns the snapshot to send, or null if none is due. Pauses between attempts, because the
     * follower may have no disk space for it.
     */
    @Override
    public @Nullable SnapshotInfo shouldInstallSnapshot() {
        var due = super.shouldInstallSnapshot();
        long now = System.nanoTime();
        snapshotDeferred =
                due != null
                        && now - snapshotSentAt < SNAPSHOT_PAUSE_NANOS
                        && getFollower().getLastRpcResponseTime().elapsedTimeMs()
                                < UNRESPONSIVE_MILLIS;
        if (due == null || snapshotDeferred) {
            return null;
        }
        snapshotSentAt = now;
        return due;
    }

    @Override
    public long getWaitTimeMs() {
        return snapshotDeferred ? getHeartbeatWaitTimeMs() : super.getWaitTimeMs();
    }

    @Override
    public AwaitForSignal getEventAwaitForSignal() {
        return signal;
    }

    /**
     * Builds the next request, or returns null for a heartbeat that is not due yet. Ratis would
     * otherwise send heartbeats in a tight loop while entries are unacknowledged and the follower's
     * commit index lags.
     */
    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(
            long callId, boolean heartbeat) throws RaftLogIOException {
        boolean noEntries = heartbeat || snapshotDeferred;
        if (noEntries && getHeartbeatWaitTimeMs() > 0) {
            return null;
        }
        long commitIndex = notifiableCommit();
        var request = super.newAppendEntriesRequest(callId, noEntries);
        if (request == null) {
            return null;
        }
        notifiedCommit = Math.max(notifiedCommit, commitIndex);
        boolean starting = catchUpState.isStarting(request.getInitializing());
        var sent =
                starting == request.getInitializing()
                        ? request
                        : request.toBuilder().setInitializing(starting).build();
        trafficMeter.recordSent(sent);
        return sent;
    }

    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(
            String requestId, SnapshotInfo snapshot) {
        var chunks = super.newInstallSnapshotRequests(requestId, snapshot);
        return () ->
                StreamSupport.stream(chunks.spliterator(), false)
                        .peek(trafficMeter::recordSent)
                        .iterator();
    }

    /**
     * Returns whether a heartbeat would give the follower a newer commit index. Ratis leaves the
     * commit index out of heartbeats while entries are in flight.
     */
    private boolean hasUnsentCommit() {
        return notifiableCommit() > notifiedCommit && !hasPendingDataRequests();
    }

    /** Returns how much longer a new commit index may wait to be sent along with an entry. */
    private long graceMillis() {
        return waiters.hasWaitersBeyond(notifiedCommit) ? 0 : LAG_MILLIS - millisSinceLastSend();
    }

    private long millisSinceLastSend() {
        return getFollower().getLastRpcSendTime().elapsedTimeMs();
    }

    private long notifiableCommit() {
        return Math.min(getRaftLog().getLastCommittedIndex(), getFollower().getMatchIndex());
    }
}
