package dev.kaptan.state.node;

import dev.kaptan.state.auth.Caller;
import dev.kaptan.state.grpc.GrpcServer;
import dev.kaptan.state.grpc.GrpcSettings;
import dev.kaptan.state.grpc.GrpcTrafficCounter;
import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.grpc.WatchStats;
import dev.kaptan.state.lease.LeaseTracker;
import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.store.StoreStateMachine;
import dev.kaptan.state.watch.WatchHub;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;

/** A running member: its log, store, leases, watches and gRPC server. */
public final class StateNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateNode.class);

    private static final Duration CATCH_UP_PAUSE = Duration.ofMillis(200);

    /**
     * The maximum number of leases revoked in one log entry, so that concurrent writes are not
     * delayed for long.
     */
    private static final int REVOKE_BATCH_SIZE = 1_000;

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("state-timer").daemon().factory());
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final StoreStateMachine stateMachine = new StoreStateMachine();
    private final WatchHub hub = new WatchHub();
    private final LeaderChangeCounter leaderChanges = new LeaderChangeCounter();
    private final List<Runnable> opened = new ArrayList<>();
    private final LeaseTracker leases;
    private final StateStore store;
    private final long self;
    private final GrpcServer server;

    /**
     * Recovers the data and starts serving.
     *
     * @param metrics supplies metrics in the Prometheus text format for the client port
     */
    public StateNode(
            StorageEngine engine,
            GrpcSettings grpc,
            HistoryRetention retention,
            Supplier<String> metrics)
            throws IOException {
        this(engine, grpc, retention, metrics, client -> {});
    }

    /**
     * Recovers the data and starts serving.
     *
     * @param recovered receives the Java port before the etcd endpoint starts, which takes longer
     */
    public StateNode(
            StorageEngine engine,
            GrpcSettings grpc,
            HistoryRetention retention,
            Supplier<String> metrics,
            Consumer<LocalClient> recovered)
            throws IOException {
        stateMachine.addListener(hub);
        var tokens = GrpcServer.createTokenStore(stateMachine);
        try {
            var running = engine.start(stateMachine);
            opened.add(running.stop());
            leases = running.leases();
            store = new StateStore(running.log(), stateMachine, executor);
            self = store.status().self().id();
            recovered.accept(new LocalClient(store, hub, grpc.quotaBytes()));
            server =
                    new GrpcServer(
                            grpc,
                            store,
                            hub,
                            leases,
                            tokens,
                            RandomGenerator.getDefault(),
                            timer,
                            metrics);
            opened.add(server::close);
            if (grpc.listen() != null) {
                LOG.info("serving clients on port {} {}", server.port(), grpc.describeSecurity());
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
        var compaction = new AutoCompactor(store, retention, System::nanoTime);
        leaderChanges.observe(store.leader());
        executor.execute(this::catchUp);
        schedulePeriodic(1, this::checkLeader);
        schedulePeriodic(10, compaction::check);
    }

    public StateStore store() {
        return store;
    }

    public int port() {
        return server.port();
    }

    public int watchers() {
        return hub.watchers();
    }

    public int leases() {
        return leases.count();
    }

    public long leaderChanges() {
        return leaderChanges.count();
    }

    public long quotaBytes() {
        return server.quotaBytes();
    }

    public GrpcTrafficCounter traffic() {
        return server.traffic();
    }

    public WatchStats watchTraffic() {
        return server.watchTraffic();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        opened.reversed().forEach(Runnable::run);
        opened.clear();
        executor.shutdownNow();
    }

    /**
     * Runs a task periodically. Catches exceptions, which would otherwise cancel all later runs.
     */
    private void schedulePeriodic(long seconds, Runnable work) {
        Runnable guarded =
                () -> {
                    try {
                        work.run();
                    } catch (RuntimeException e) {
                        if (!timer.isShutdown()) {
                            LOG.error("periodic task failed and will be retried", e);
                        }
                    }
                };
        timer.scheduleWithFixedDelay(guarded, seconds, seconds, TimeUnit.SECONDS);
    }

    /**
     * Catches up with the cluster at startup, so that serializable reads work even if the quorum is
     * lost before the first read.
     */
    private void catchUp() {
        while (!executor.isShutdown()) {
            try {
                store.catchUp();
                return;
            } catch (ReplicatedLogException notYet) {
                LOG.debug("this member has not caught up yet: {}", notYet.getMessage());
            }
            try {
                Thread.sleep(CATCH_UP_PAUSE);
            } catch (InterruptedException closing) {
                return;
            }
        }
    }

    /**
     * Runs the once-a-second tasks: counts leader changes, closes require-leader streams if there
     * is no leader, and expires leases if this member is the leader.
     */
    private void checkLeader() {
        long leader = store.leader();
        leaderChanges.observe(leader);
        server.checkForLeader();
        if (leader == self) {
            expireLeases();
        }
    }

    private void expireLeases() {
        var expired = leases.expired();
        expired.stream()
                .gather(Gatherers.windowFixed(REVOKE_BATCH_SIZE))
                .forEach(ids -> executor.execute(() -> revoke(ids)));
    }

    /** Attaches the internal root caller to the command if authentication is enabled. */
    private StoreCommand asInternalCaller(StoreCommand command) {
        return store.readLocally().auth().enabled()
                ? new StoreCommand.WithCaller(Caller.INTERNAL, command)
                : command;
    }

    /** Revokes expired leases. Revoking a lease twice is harmless. */
    private void revoke(List<Long> ids) {
        try {
            store.executeAsLeader(
                    ids.stream()
                            .map(id -> asInternalCaller(new StoreCommand.LeaseRevoke(id)))
                            .toList());
        } catch (ReplicatedLogException e) {
            LOG.warn("{} expired leases are not revoked yet: {}", ids.size(), e.getMessage());
        }
    }
}
