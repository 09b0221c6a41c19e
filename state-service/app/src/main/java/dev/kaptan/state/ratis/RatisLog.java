package dev.kaptan.state.ratis;

import dev.kaptan.service.concurrent.CoalescedCall;
import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.Membership;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.PeerTraffic;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.log.ReplicatedStateMachine;

import org.apache.ratis.conf.Parameters;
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

/** A member of a Raft group; an entry counts once a majority has synced it to disk. */
public final class RatisLog<R> implements ReplicatedLog<R> {

    private static final Logger LOG = LoggerFactory.getLogger(RatisLog.class);
    private static final Duration ADMISSION = Duration.ofSeconds(30);

    /** How long after its deadline an unanswered entry may be given up. */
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
    private final ClusterDiskSpace room;
    private final RaftMetadataBackup metadataBackup;
    private final PeerTrafficMeter measures = new PeerTrafficMeter();
    private final PeerClient peers;
    private final RaftServer server;
    private final LocalRatisClient calls;
    private final RaftGroupView raft;
    private final PeerAddressUpdater addresses;
    private final RemoteWaiters waiters = new RemoteWaiters();
    private final ReadBarrier barrier;
    private final LeaderClient link;
    private final Proposer<R> proposer;
    private final RetryingAppender<R> appender;
    private final MembershipCoordinator changes;
    private final RatisMembership membership;
    private final RatisThreadGroup threads = new RatisThreadGroup();
    private volatile boolean closed;

    /**
     * Recovers what the directory holds; a single member has applied all of it when this returns,
     * others wait for a leader with the first call that needs one.
     *
     * @param progress receives a message every few seconds while a single member replays its log
     * @throws IOException if the directory cannot be used or is damaged, or the peers refuse
     */
    public RatisLog(RatisSettings settings, ReplicatedStateMachine<R> machine, Consumer<String> progress)
            throws IOException {
        this.settings = settings;
        this.identity = new ClusterIdentity(settings.clusterToken());
        var group = identity.group();
        var service = new PeerService(group, executor);
        var transport = settings.transport();
        if (transport != null) {
            PeerTransport.requireFree(transport.listen());
        }
        var users = new RosterStateMachine<>(machine);
        this.space =
                new DiskSpaceGuard(settings.directory(), settings.segmentBytes(), DiskSpaceGuard::usable);
        this.snapshots =
                new SnapshotTrigger(
                        users,
                        SnapshotPolicy.ofBytes(settings.snapshotBytes()),
                        space,
                        System::nanoTime);
        this.metadataBackup =
                new RaftMetadataBackup(settings.directory().resolve(group.getUuid().toString()));
        this.adapter =
                new RatisStateMachineAdapter<>(
                        users, proposals, snapshots, this::purge, metadataBackup, new GroupEventHandler());
        this.peers = new PeerClient(group, PeerTransport.clientTls(settings), measures);
        this.room = new ClusterDiskSpace(space, peers);
        this.server = threads.with(() -> build(service));
        this.calls = new LocalRatisClient(server, group);
        try {
            threads.with(() -> {
                server.start();
                return server;
            });
            this.raft = new RaftGroupView(server.getDivision(group));
            room.among(raft);
            this.addresses = new PeerAddressUpdater(server);
            // Includes uncommitted changes: a member that has just moved can only be found there.
            addresses.follow(raft.reached());
            var handler = new PeerCallHandler(new PeerHandlerDependencies());
            this.link = new LeaderClient(raft, peers, handler);
            this.proposer = new Proposer<>(raft, calls, link, proposals, adapter, executor);
            this.appender =
                    new RetryingAppender<>(
                            raft,
                            proposer,
                            room,
                            this::requireWorking,
                            executor,
                            settings.requestTimeout());
            this.barrier =
                    new ReadBarrier(
                            raft, peers, link, adapter.progress(), executor, this::requireWorking);
            this.changes =
                    new MembershipCoordinator(
                            raft,
                            calls,
                            this::members,
                            appender::appendHere,
                            RandomGenerator.getDefault());
            this.membership =
                    new RatisMembership(
                            link,
                            changes,
                            raft,
                            this::members,
                            barrier::await,
                            settings.requestTimeout());
            service.answerWith(handler);
            awaitLeader(progress.andThen(LOG::info));
        } catch (CompletionException e) {
            close();
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
        executor.execute(this::attend);
        if (transport != null) {
            executor.execute(new PeerProber(raft, peers, identity, measures)::run);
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
    public R appendLeading(byte[] entry) {
        return appender.appendLeading(entry);
    }

    /** A lone member has applied everything that was acknowledged. */
    @Override
    public void barrier() {
        barrier.await(deadline());
    }

    @Override
    public CompletableFuture<Void> submitBarrier() {
        return barrier.begin(deadline());
    }

    @Override
    public byte[] askLeader(byte[] question) {
        requireWorking();
        return link.ask(PeerCall.ASK, question, deadline()).rest();
    }

    @Override
    public void snapshot() {
        var written = snapshots.demand();
        // Also where writes are refused: it is what makes room.
        appender.propose(new byte[0]);
        try {
            written.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ReplicatedLogException ours ? ours : e;
        }
    }

    @Override
    public long committedIndex() {
        return raft.committed();
    }

    /** A new leader can do nothing before it has applied what earlier ones have committed. */
    @Override
    public long leader() {
        var leader = raft.leader();
        boolean begins = raft.self().equals(leader) && !raft.leads();
        return leader == null || begins ? 0 : identity.memberId(leader);
    }

    @Override
    public LogStatus status() {
        var members = members();
        return new LogStatus(
                identity.clusterId(),
                self(members),
                leader(),
                raft.term(),
                Math.max(0, adapter.progress().index()),
                members.members());
    }

    @Override
    public boolean works() {
        return !closed && adapter.failure() == null && raft.runs();
    }

    @Override
    public Membership membership() {
        return membership;
    }

    @Override
    public PeerTraffic peerTraffic() {
        return measures;
    }

    @Override
    public long term() {
        return raft.term();
    }

    @Override
    public boolean alone() {
        return raft.alone();
    }

    /** Whether a start would have to replay entries that no snapshot covers. */
    public boolean hasEntriesAfterSnapshot() {
        return snapshots.hasNewEntries();
    }

    /** A leader transfers leadership first, so that clients notice no gap. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        handOver();
        closed = true;
        snapshots.close();
        try {
            closeGroup();
            server.close();
            adapter.note(true);
            metadataBackup.close();
        } catch (IOException e) {
            throw ReplicatedLogException.stopped(e);
        } finally {
            peers.close();
            executor.shutdownNow();
            proposals.close();
        }
    }

    private RaftServer build(PeerService service) throws IOException {
        try {
            var start = new MemberBootstrap(settings, identity, peers).start();
            metadataBackup.mend();
            space.begin();
            var transport = settings.transport();
            return RaftServer.newBuilder()
                    .setServerId(start.self())
                    .setGroup(start.group())
                    .setProperties(RaftPropertiesFactory.of(settings))
                    .setParameters(
                            transport == null
                                    ? new Parameters()
                                    : PeerTransport.parameters(
                                            transport, service, room, waiters, measures))
                    .setStateMachine(adapter)
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .build();
        } catch (IOException | RuntimeException e) {
            peers.close();
            executor.shutdownNow();
            throw e;
        }
    }

    @SuppressWarnings("NullAway") // close() may come before the constructor is through
    private void handOver() {
        if (changes == null || !raft.leads()) {
            return;
        }
        try {
            changes.handOver(raft.voters());
        } catch (MembershipException | ReplicatedLogException e) {
            LOG.debug("leadership was not handed over", e);
        }
    }

    @SuppressWarnings("NullAway") // close() may come before the constructor is through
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

    private LogStatus.Member self(MemberList members) {
        var known = members.member(raft.self());
        return known != null
                ? known
                : new LogStatus.Member(
                        identity.memberId(raft.self()),
                        settings.self(),
                        settings.peerScheme() + settings.own().address(),
                        settings.clientUrls(),
                        true);
    }

    private void requireWorking() {
        var failure = adapter.failure();
        if (failure != null) {
            throw ReplicatedLogException.stopped(failure);
        }
        if (closed || !raft.runs()) {
            throw ReplicatedLogException.stopped(new IOException("it is closed"));
        }
    }

    /** Updates the metadata backup first: it must not be older than the rest of the log. */
    private void purge() throws IOException {
        adapter.note(true);
        calls.purge();
    }

    /**
     * Ratis keeps a leader in office that cannot write, which prevents the election of one that
     * can. A lone member goes on answering reads.
     */
    private void takePartNoMore() {
        if (!raft.alone()) {
            threads.close(raft.division());
        }
    }

    @SuppressWarnings("NullAway") // Ratis may apply entries before the constructor is through
    private void followMembers() {
        if (addresses != null && raft.isSettled()) {
            addresses.follow(raft.reached());
        }
    }

    @SuppressWarnings("NullAway") // a single member may lead before the constructor is through
    private void beFound() {
        if (changes == null || settings.transport() == null) {
            return;
        }
        try {
            new StaleUrlLeaderTransfer(raft, peers, changes, settings.own().address()).handOver();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitLeader(Consumer<String> progress) throws IOException {
        if (alone()) {
            new LogReplayMonitor(
                            adapter.progress()::index,
                            raft.lastIndex(),
                            this::works,
                            progress,
                            System::nanoTime)
                    .await(adapter.leading());
        }
    }

    private void attend() {
        var registration =
                new MemberRegistration(
                        settings,
                        identity,
                        raft,
                        peers,
                        adapter::roster,
                        membership,
                        (leader, entry) -> proposer.append(entry, leader, deadline()));
        try {
            registration.register(() -> !works());
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private final class GroupEventHandler implements RaftGroupListener {

        @Override
        public void elected() {
            space.prepare();
        }

        @Override
        public void leads() {
            executor.execute(RatisLog.this::beFound);
        }

        @Override
        public void membersKnown() {
            executor.execute(RatisLog.this::followMembers);
        }

        @Override
        public void logFailed() {
            executor.execute(RatisLog.this::takePartNoMore);
        }
    }

    /**
     * What {@link PeerCallHandler} answers from; it is asked nothing before all of it is there.
     */
    private final class PeerHandlerDependencies implements PeerCallHandler.Dependencies {

        @Override
        public boolean works() {
            return RatisLog.this.works();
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
        public ClusterDiskSpace room() {
            return room;
        }

        @Override
        public CoalescedCall<Long> readIndexAsLeader() {
            return barrier.readIndexAsLeader();
        }

        @Override
        public RemoteWaiters waiters() {
            return waiters;
        }

        @Override
        public byte[] ask(byte[] question) {
            return adapter.ask(question);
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
        public void passOn(RaftPeerId newcomer) {
            var content = newcomer.toString().getBytes(StandardCharsets.UTF_8);
            link.order(PeerCall.ADMIT, content, Deadline.in(ADMISSION));
        }
    }
}
