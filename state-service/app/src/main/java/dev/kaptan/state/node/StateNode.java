package dev.kaptan.state.node;

import dev.kaptan.state.auth.Caller;
import dev.kaptan.state.grpc.GrpcServer;
import dev.kaptan.state.grpc.GrpcSettings;
import dev.kaptan.state.grpc.GrpcTrafficCounter;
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
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;

/** A running member: log, store, leases, watches and the gRPC server over them. */
public final class StateNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateNode.class);

    private static final Duration CATCH_UP_PAUSE = Duration.ofMillis(200);

    /** In one entry: a write that comes meanwhile does not wait for long. */
    private static final int REVOKED_TOGETHER = 1_000;

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("state-timer").daemon().factory());
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final StoreStateMachine machine = new StoreStateMachine();
    private final WatchHub hub = new WatchHub();
    private final LeaderChangeCounter leaderChanges = new LeaderChangeCounter();
    private final List<Runnable> opened = new ArrayList<>();
    private final LeaseTracker leases;
    private final StateStore store;
    private final long self;
    private final GrpcServer server;

    /**
     * Recovers the data and serves.
     *
     * @param metrics in Prometheus' text format, for clients that ask for them
     */
    public StateNode(
            StorageEngine engine, GrpcSettings grpc, HistoryRetention retention, Supplier<String> metrics)
            throws IOException {
        machine.listen(hub);
        var tokens = GrpcServer.tokens(machine);
        try {
            var running = engine.start(machine);
            opened.add(running.end());
            leases = running.leases();
            store = new StateStore(running.log(), machine, executor);
            self = store.status().self().id();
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
            LOG.info("serves clients at port {} {}", server.port(), grpc.protection());
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
        var compaction = new AutoCompactor(store, retention, System::nanoTime);
        leaderChanges.observe(store.leader());
        executor.execute(this::catchUp);
        every(1, this::checkLeader);
        every(10, compaction::check);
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
        return leaderChanges.seen();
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

    /** Also after it has failed, which would otherwise be the last time. */
    private void every(long seconds, Runnable work) {
        Runnable steady =
                () -> {
                    try {
                        work.run();
                    } catch (RuntimeException e) {
                        if (!timer.isShutdown()) {
                            LOG.error("upkeep has failed, and is tried again", e);
                        }
                    }
                };
        timer.scheduleWithFixedDelay(steady, seconds, seconds, TimeUnit.SECONDS);
    }

    /** So that serializable reads go on should the others be lost before anybody has read. */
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
     * Runs once a second, etcd's election timeout. The number of runs without a leader decides when
     * streams end.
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
                .gather(Gatherers.windowFixed(REVOKED_TOGETHER))
                .forEach(ids -> executor.execute(() -> revoke(ids)));
    }

    /** Adds the store's own identity where authentication requires one. */
    private StoreCommand ofTheStore(StoreCommand command) {
        return store.readLocally().auth().enabled()
                ? new StoreCommand.WithCaller(Caller.STORE, command)
                : command;
    }

    /** One that was revoked meanwhile is refused, which is as good. */
    private void revoke(List<Long> ids) {
        try {
            store.executeLeading(
                    ids.stream().map(id -> ofTheStore(new StoreCommand.LeaseRevoke(id))).toList());
        } catch (ReplicatedLogException e) {
            LOG.warn("{} expired leases are not revoked yet: {}", ids.size(), e.getMessage());
        }
    }
}
