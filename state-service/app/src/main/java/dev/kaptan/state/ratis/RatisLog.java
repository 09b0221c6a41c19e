package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.concurrent.CoalescedCall;
import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.MembershipOperations;
import dev.kaptan.state.log.PeerTrafficStats;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.log.ReplicatedStateMachine;

import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A replicated log on a Ratis group. An entry is committed once a majority has synced it. */
public final class RatisLog<R> implements ReplicatedLog<R> {

    private static final Logger LOG = LoggerFactory.getLogger(RatisLog.class);
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

    /** How long after its deadline a pending proposal may remain before it is failed. */
    private static final long EXPIRY_MILLIS = 500;

    private final RatisSettings settings;
    private final ClusterIdentity identity;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final PendingProposals<R> proposals =
            new PendingProposals<>(
                    CompletableFuture.delayedExecutor(
                            EXPIRY_MILLIS, TimeUnit.MILLISECONDS, executor));
    private final RatisStateMachineAdapter<R> adapter;
    private final SnapshotTrigger snapshots;
    private final DiskSpaceGuard space;
    private final ClusterDiskSpaceChecker diskSpace;
    private final RaftMetadataBackup metadataBackup;
    private final PeerTrafficMeter trafficMeter = new PeerTrafficMeter();
    private final PeerClient peers;
    private final RaftServer server;
    private final LocalRatisClient calls;
    private final RaftGroupView raft;
    private final PeerAddressUpdater addresses;
    private final FollowerWaitTracker waiters = new FollowerWaitTracker();
    private final ReadBarrier barrier;
    private final LeaderClient leaderClient;
    private final Proposer<R> proposer;
    private final RetryingAppender<R> appender;
    private final MembershipCoordinator changes;
    private final RatisMembership membership;
    private final RatisThreadGroup threads = new RatisThreadGroup();
    private volatile boolean closed;

    /**
     * Recovers the log from the data directory. A single member has applied all entries when this
     * returns; other members wait for a leader on the first call that needs one.
     *
     * @param progress receives a message every few seconds while a single member replays its log
     * @throws IOException if the directory is unusable or corrupt, or the peers reject this member
     */
    public RatisLog(
            RatisSettings settings, ReplicatedStateMachine<R> store, Consumer<String> progress)
            throws IOException {
        this.settings = settings;
        this.identity = new ClusterIdentity(settings.clusterToken());
        var group = identity.group();
        var service = new PeerCallService(group, executor);
        var transport = settings.transport();
        if (transport != null) {
            PeerTransport.requireFree(transport.listen());
        }
        var rosterStateMachine = new RosterStateMachine<>(store);
        this.space =
                new DiskSpaceGuard(
                        settings.directory(), settings.segmentBytes(), DiskSpaceGuard::usable);
        this.snapshots =
                new SnapshotTrigger(
                        rosterStateMachine,
                        SnapshotPolicy.ofBytes(settings.snapshotBytes()),
                        space,
                        System::nanoTime);
        this.metadataBackup =
                new RaftMetadataBackup(settings.directory().resolve(group.getUuid().toString()));
        this.adapter =
                new RatisStateMachineAdapter<>(
                        rosterStateMachine,
                        proposals,
                        snapshots,
                        this::purge,
                        metadataBackup,
                        new GroupEventHandler());
        this.peers = new PeerClient(group, PeerTransport.clientTls(settings), trafficMeter);
        this.diskSpace = new ClusterDiskSpaceChecker(space, peers);
        this.server = threads.callInGroup(() -> build(service));
        this.calls = new LocalRatisClient(server, group);
        try {
            threads.callInGroup(() -> {
                server.start();
                return server;
            });
            this.raft = new RaftGroupView(server.getDivision(group));
            diskSpace.attach(raft);
            this.addresses = new PeerAddressUpdater(server);
            // Use uncommitted addresses too: a member that just changed its peer URL is reachable
            // only at the new one.
            addresses.update(raft.addressablePeers());
            var handler = new PeerCallHandler(new PeerHandlerDependencies());
            this.leaderClient = new LeaderClient(raft, peers, handler);
            this.proposer = new Proposer<>(raft, calls, leaderClient, proposals, adapter, executor);
            this.appender =
                    new RetryingAppender<>(
                            raft,
                            proposer,
                            diskSpace,
                            this::requireOperational,
                            executor,
                            settings.requestTimeout());
            this.barrier =
                    new ReadBarrier(
                            raft,
                            peers,
                            leaderClient,
                            adapter.progress(),
                            executor,
                            this::requireOperational);
            this.changes =
                    new MembershipCoordinator(
                            raft,
                            calls,
                            this::members,
                            appender::appendLocally,
                            RandomGenerator.getDefault());
            this.membership =
                    new RatisMembership(
                            leaderClient,
                            changes,
                            raft,
                            this::members,
                            barrier::await,
                            settings.requestTimeout());
            service.setHandler(handler);
            awaitLeader(progress.andThen(LOG::info));
        } catch (CompletionException e) {
            close();
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
        executor.execute(this::registerMember);
        if (transport != null) {
            executor.execute(
                    new PeerProber(raft, peers, addresses, identity, trafficMeter, executor)::run);
            executor.execute(new PeerDnsWatcher(raft, peers, addresses, executor)::run);
        }
    }

    @Override
    public R append(byte[] entry) {
        return appender.append(entry);
    }

    @Override
    public CompletableFuture<R> submit(byte[] entry) {
        return appender.submit(entry);
    }

    @Override
    public R appendAsLeader(byte[] entry) {
        return appender.appendAsLeader(entry);
    }

    @Override
    public void barrier() {
        barrier.await(deadline());
    }

    @Override
    public CompletableFuture<Void> submitBarrier() {
        return barrier.awaitAsync(deadline());
    }

    @Override
    public byte[] queryLeader(byte[] request) {
        requireOperational();
        return leaderClient.callWithRetry(PeerCallType.QUERY, request, deadline()).remaining();
    }

    @Override
    public void snapshot() {
        var written = snapshots.request();
        // Allowed even if the disk is full, because a snapshot frees space.
        appender.propose(new byte[0]);
        try {
            written.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ReplicatedLogException ours ? ours : e;
        }
    }

    @Override
    public long committedIndex() {
        return raft.commitIndex();
    }

    /** Returns the leader's ID; 0 while a new leader applies the entries of earlier ones. */
    @Override
    public long leader() {
        var leader = raft.leader();
        boolean begins = raft.self().equals(leader) && !raft.isLeaderReady();
        return leader == null || begins ? 0 : identity.memberId(leader);
    }

    @Override
    public LogStatus status() {
        var members = members();
        return new LogStatus(
                identity.clusterId(),
                members.self(raft.self(), identity, settings),
                leader(),
                raft.term(),
                Math.max(0, adapter.progress().index()),
                members.members());
    }

    @Override
    public boolean isOperational() {
        return !closed && adapter.failure() == null && raft.isAlive();
    }

    @Override
    public MembershipOperations membership() {
        return membership;
    }

    @Override
    public PeerTrafficStats peerTraffic() {
        return trafficMeter;
    }

    @Override
    public long term() {
        return raft.term();
    }

    @Override
    public boolean isSingleMember() {
        return raft.isSingleMember();
    }

    /** Returns whether a restart would have to replay entries that no snapshot covers. */
    public boolean hasEntriesAfterSnapshot() {
        return snapshots.hasNewEntries();
    }

    /** Stops the log. A leader transfers leadership first, which saves clients an election. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        transferLeadershipOnClose();
        closed = true;
        snapshots.close();
        try {
            closeGroup();
            server.close();
            adapter.backUpMetadata(true);
            metadataBackup.close();
        } catch (IOException e) {
            throw ReplicatedLogException.stopped(e);
        } finally {
            peers.close();
            executor.shutdownNow();
            proposals.close();
        }
    }

    private RaftServer build(PeerCallService service) throws IOException {
        try {
            var start = new MemberBootstrap(settings, identity, peers).start();
            metadataBackup.repair();
            space.initialize();
            var parameters =
                    PeerTransport.parameters(
                            settings.transport(), service, diskSpace, waiters, trafficMeter);
            return RaftServer.newBuilder()
                    .setServerId(start.self())
                    .setGroup(start.group())
                    .setProperties(RaftPropertiesFactory.of(settings))
                    .setParameters(parameters)
                    .setStateMachine(adapter)
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .build();
        } catch (IOException | RuntimeException e) {
            peers.close();
            executor.shutdownNow();
            throw e;
        }
    }

    @SuppressWarnings("NullAway") // close() may be called before the constructor finishes
    private void transferLeadershipOnClose() {
        if (changes == null || !raft.isLeaderReady()) {
            return;
        }
        try {
            changes.transferToBestCandidate(raft.voters());
        } catch (MembershipException | ReplicatedLogException e) {
            LOG.debug("leadership was not transferred", e);
        }
    }

    @SuppressWarnings("NullAway") // close() may be called before the constructor finishes
    private void closeGroup() {
        if (raft != null) {
            threads.close(raft.division());
        }
    }

    private Deadline deadline() {
        return Deadline.in(settings.requestTimeout());
    }

    private MemberList members() {
        return MemberList.of(raft, adapter.roster(), identity, settings.peerScheme());
    }

    private void requireOperational() {
        var failure = adapter.failure();
        if (failure != null) {
            throw ReplicatedLogException.stopped(failure);
        }
        if (closed || !raft.isAlive()) {
            throw ReplicatedLogException.stopped(new IOException("it is closed"));
        }
    }

    /** Purges the log. The metadata backup goes first: it must not be older than the log. */
    private void purge() throws IOException {
        adapter.backUpMetadata(true);
        calls.purge();
    }

    /**
     * Leaves the Raft group after a log failure, because Ratis would keep a leader that cannot
     * write. A single member stays to serve reads.
     */
    private void stopParticipating() {
        if (!raft.isSingleMember()) {
            threads.close(raft.division());
        }
    }

    @SuppressWarnings("NullAway") // Ratis may apply entries before the constructor finishes
    private void updatePeerAddresses() {
        if (addresses != null && raft.isConfigurationStable()) {
            addresses.update(raft.addressablePeers());
        }
    }

    @SuppressWarnings("NullAway") // a single member may lead before the constructor finishes
    private void stepDownIfUrlIsStale() {
        if (changes == null || settings.transport() == null) {
            return;
        }
        try {
            new StaleUrlLeaderTransfer(raft, peers, changes, settings.selfPeer().address()).run();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitLeader(Consumer<String> progress) throws IOException {
        if (isSingleMember()) {
            new LogReplayMonitor(
                            adapter.progress()::index,
                            raft.lastIndex(),
                            this::isOperational,
                            progress,
                            System::nanoTime)
                    .await(adapter.leaderReady());
        }
    }

    private void registerMember() {
        var registration =
                new MemberRegistrar(
                        settings,
                        identity,
                        raft,
                        peers,
                        adapter::roster,
                        membership,
                        (leader, entry) -> proposer.append(entry, leader, deadline()));
        try {
            registration.register(() -> !isOperational());
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private final class GroupEventHandler implements RaftGroupListener {

        @Override
        public void onElected() {
            space.releaseReserveIfLow();
        }

        @Override
        public void onLeaderReady() {
            executor.execute(RatisLog.this::stepDownIfUrlIsStale);
        }

        @Override
        public void onConfigurationChanged() {
            executor.execute(RatisLog.this::updatePeerAddresses);
        }

        @Override
        public void onLogFailed() {
            executor.execute(RatisLog.this::stopParticipating);
        }
    }

    /** The dependencies of {@link PeerCallHandler}, accessed only once all are initialized. */
    private final class PeerHandlerDependencies implements PeerCallHandler.Dependencies {

        @Override
        public boolean isOperational() {
            return RatisLog.this.isOperational();
        }

        @Override
        public RaftGroupView raft() {
            return raft;
        }

        @Override
        public LocalRatisClient calls() {
            return calls;
        }

        @Override
        public ClusterDiskSpaceChecker diskSpace() {
            return diskSpace;
        }

        @Override
        public CoalescedCall<Long> readIndexAsLeader() {
            return barrier.readIndexAsLeader();
        }

        @Override
        public FollowerWaitTracker waiters() {
            return waiters;
        }

        @Override
        public byte[] query(byte[] request) {
            return adapter.query(request);
        }

        @Override
        public MemberList members() {
            return RatisLog.this.members();
        }

        @Override
        public MembershipCoordinator changes() {
            return changes;
        }

        @Override
        public RatisMembership membership() {
            return membership;
        }

        @Override
        public void forwardJoin(RaftPeerId newcomer) {
            var content = newcomer.toString().getBytes(StandardCharsets.UTF_8);
            leaderClient.callAtMostOnce(PeerCallType.ADMIT, content, Deadline.in(JOIN_TIMEOUT));
        }
    }
}
