package dev.kaptan.state.ratis;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Adapts a {@link RosterStateMachine} to Ratis' state machine interface. */
final class RatisStateMachineAdapter<R> extends BaseStateMachine {

    private static final Logger LOGGER = LoggerFactory.getLogger(RatisStateMachineAdapter.class);

    /** The interval between backups of the applied index. */
    private static final long BACKUP_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final CompletableFuture<Message> DONE =
            CompletableFuture.completedFuture(Message.EMPTY);

    /** Called on the apply thread after each entry. */
    interface AppliedListener {
        void applied(
                TermIndex position,
                int bytes,
                SnapshotDirectory snapshots,
                SnapshotTrigger.LogPurger purge);
    }

    private final RosterStateMachine<R> stateMachine;
    private final PendingProposals<R> proposals;
    private final AppliedListener listener;
    private final SnapshotTrigger.LogPurger purge;
    private final RaftMetadataBackup metadataBackup;
    private final RaftGroupListener events;
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final SnapshotDirectory snapshots = new SnapshotDirectory(storage);
    private final CompletableFuture<Void> leaderReady = new CompletableFuture<>();
    private final AppliedIndexTracker indexTracker = new AppliedIndexTracker();
    private volatile @Nullable Throwable failure;
    private volatile @Nullable RaftPeerId leader;
    private volatile long appliedTerm;

    /** When the applied index was last backed up. Used only by the thread that applies entries. */
    private long backedUpAt = System.nanoTime();

    RatisStateMachineAdapter(
            RosterStateMachine<R> stateMachine,
            PendingProposals<R> proposals,
            AppliedListener listener,
            SnapshotTrigger.LogPurger purge,
            RaftMetadataBackup metadataBackup,
            RaftGroupListener events) {
        this.events = events;
        this.stateMachine = stateMachine;
        this.proposals = proposals;
        this.listener = listener;
        this.purge = purge;
        this.metadataBackup = metadataBackup;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage)
            throws IOException {
        super.initialize(server, group, raftStorage);
        // Move Ratis' life cycle to RUNNING. Otherwise it would install snapshots in an endless
        // loop.
        getLifeCycle()
                .startAndTransition(() -> {
                    var directory = raftStorage.getStorageDir();
                    var log = LogSegmentVerifier.of(directory.getCurrentDir().toPath());
                    long covered = restore(directory.getStateMachineDir().toPath(), log);
                    log.verify(covered, metadataBackup.applied());
                    storage.init(raftStorage);
                });
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        restore(storage.getSnapshotFile(0, 0).getParentFile().toPath(), null);
        storage.loadLatestSnapshot();
        backUpMetadata(true);
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) {
        var request = transaction.getClientRequest();
        if (request != null && request.getMessage() instanceof ProposedEntry entry) {
            entry.markAppended();
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        var logged = transaction.getLogEntry();
        var entry = logged.getStateMachineLogEntry();
        var position = TermIndex.valueOf(logged);
        advanceTerm(position.getTerm());
        var response = stateMachine.apply(entry.getLogData().toByteArray());
        updateLastAppliedTermIndex(position);
        // Advance the applied index before completing the write, so that a later read sees it.
        indexTracker.advance(position.getIndex());
        proposals.onApplied(entry.getClientId(), entry.getCallId(), response);
        backUpMetadataIfDue();
        listener.applied(position, entry.getLogData().size(), snapshots, purge);
        return DONE;
    }

    /** Called for Raft's internal entries, which do not change the state machine. */
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        advanceTerm(term);
        super.notifyTermIndexUpdated(term, index);
        indexTracker.advance(index);
    }

    /**
     * Returns the latest snapshot's index, which tells Ratis how far it may purge the log. {@link
     * SnapshotTrigger} writes the snapshots.
     */
    @Override
    public long takeSnapshot() {
        var latest = storage.getLatestSnapshot();
        return latest == null ? -1 : latest.getIndex();
    }

    @Override
    public void notifyLeaderReady() {
        stateMachine.onLeadershipChange(true);
        leaderReady.complete(null);
        events.onLeaderReady();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        stateMachine.onLeadershipChange(false);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId newLeader) {
        leader = newLeader;
        if (newLeader != null && newLeader.equals(member.getPeerId())) {
            events.onElected();
        }
        backUpMetadata(true);
    }

    /**
     * Backs up the new Raft configuration and notifies the listener. Ratis calls this after
     * persisting the configuration and before applying later entries.
     */
    @Override
    public void notifyConfigurationChanged(
            long term, long index, RaftConfigurationProto configuration) {
        backUpMetadata(true);
        events.onConfigurationChanged();
    }

    /** Called when this member was removed from the cluster or Ratis cannot continue. */
    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServer) {
        if (!allServer) {
            failure = new MemberRemovedException();
            LOGGER.warn(
                    "this member was removed from its cluster and no longer serves requests; stop"
                            + " it");
        }
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        if (failure == null) {
            LOGGER.error("the log can no longer be written; restart this member", cause);
            failure = cause;
            events.onLogFailed();
        }
    }

    /** Returns why the log can no longer be written, or null if it is healthy. */
    @Nullable Throwable failure() {
        return failure;
    }

    CompletableFuture<Void> leaderReady() {
        return leaderReady;
    }

    AppliedIndexTracker progress() {
        return indexTracker;
    }

    MemberRoster roster() {
        return stateMachine.roster();
    }

    byte[] query(byte[] request) {
        return stateMachine.query(request);
    }

    /** Returns the term of the last applied entry. */
    long appliedTerm() {
        return appliedTerm;
    }

    private void advanceTerm(long term) {
        if (term > appliedTerm) {
            appliedTerm = term;
            proposals.onNewTerm(term, leader);
            events.onConfigurationChanged();
        }
    }

    /** Restores the snapshot and returns the last index that it covers, or -1 if there is none. */
    private long restore(Path directory, @Nullable LogSegmentVerifier log) throws IOException {
        var covered = SnapshotDirectory.restore(directory, stateMachine, log);
        if (covered == null) {
            return -1;
        }
        setLastAppliedTermIndex(covered);
        indexTracker.advance(covered.getIndex());
        return covered.getIndex();
    }

    private void backUpMetadataIfDue() {
        long now = System.nanoTime();
        if (now - backedUpAt > BACKUP_INTERVAL_NANOS) {
            backedUpAt = now;
            backUpMetadata(false);
        }
    }

    /** Records the applied index in the metadata backup. */
    void backUpMetadata(boolean sync) {
        var applied = getLastAppliedTermIndex();
        metadataBackup.save(applied == null ? -1 : applied.getIndex(), sync);
    }
}
