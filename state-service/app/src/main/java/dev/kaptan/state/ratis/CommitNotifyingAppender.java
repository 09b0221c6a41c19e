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
 * Sends entries to one follower and notifies it of commits: immediately if a client is waiting
 * there, otherwise with the next entry. Ratis' own appender waits for the next entry or heartbeat,
 * so a follower's client could wait 400 ms.
 */
final class CommitNotifyingAppender extends GrpcLogAppender {

    /**
     * The heartbeat interval. Ratis uses half the minimum election timeout, 400 ms; a shorter
     * interval better tolerates member pauses.
     */
    private static final long HEARTBEAT_MILLIS = 150;

    /** The maximum delay in sending the commit index to a follower that has no waiting client. */
    private static final long LAG_MILLIS = 5;

    /** The delay before resending a snapshot to a member that responds but did not accept it. */
    private static final long SNAPSHOT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A follower that has not responded for longer than this is considered down. */
    private static final long UNRESPONSIVE_MILLIS = 1_000;

    private final AwaitForSignal signal = new StickySignal();
    private final FollowerWaitTracker waiters;
    private final PeerTrafficMeter trafficMeter;
    private final FollowerStartupTracker catchUpState;
    private volatile long notifiedCommit = -1;

    /** This and the next field are accessed only by the appender thread. */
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
     * Wakes the appender only if there is something to send or it is stopping. Ratis calls this
     * after every reply and commit. Unsent commits need no wake-up, because they shorten the
     * appender's wait.
     */
    @Override
    public void notifyLogAppender() {
        if (shouldSendAppendEntries() || !isRunning()) {
            super.notifyLogAppender();
        }
    }

    /**
     * Returns the time until the next heartbeat, shortened if a commit index must be sent and no
     * pending entry can carry it.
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

    /** Avoids resending a snapshot continuously to a member that has no disk space for it. */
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
     * Suppresses heartbeats until they are due. While entries are unacknowledged and the follower's
     * commit index lags, Ratis would otherwise send a new heartbeat after every heartbeat reply.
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
     * Returns whether a heartbeat could send the follower a newer commit index. Ratis omits that
     * index while entries are in flight.
     */
    private boolean hasUnsentCommit() {
        return notifiableCommit() > notifiedCommit && !hasPendingDataRequests();
    }

    /**
     * Returns how long to wait for an entry that can carry the commit index, measured from the last
     * send.
     */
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
