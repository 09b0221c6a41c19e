package dev.kaptan.state.node;

import dev.kaptan.state.lease.ForwardingLeaseTracker;
import dev.kaptan.state.lease.Lessor;
import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.ratis.DataDirectoryLock;
import dev.kaptan.state.ratis.RatisLog;
import dev.kaptan.state.ratis.RatisSettings;
import dev.kaptan.state.store.StoreStateMachine;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/**
 * The storage engine that keeps its data in a local directory and replicates it with Raft.
 *
 * @param progress receives a message every few seconds while a single-member cluster replays its
 *     log
 */
public record RatisEngine(RatisSettings settings, Consumer<String> progress)
        implements StorageEngine {

    private static final Logger LOG = LoggerFactory.getLogger(RatisEngine.class);

    public RatisEngine(RatisSettings settings) {
        this(settings, message -> {});
    }

    @Override
    public RunningEngine start(StoreStateMachine stateMachine) throws IOException {
        var lessor = new Lessor(System::nanoTime);
        // Start as a follower, so that no lease expires until Raft elects this member.
        lessor.leading(false);
        stateMachine.addListener(lessor);
        stateMachine.setQueryHandler(
                request -> ForwardingLeaseTracker.handleRequest(lessor, request));
        var lock = new DataDirectoryLock(settings.directory());
        try {
            var log = new RatisLog<>(settings, stateMachine, progress);
            return new RunningEngine(
                    log, new ForwardingLeaseTracker(lessor, log), () -> stop(log, lock));
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Takes a snapshot so that a single-member cluster need not replay its log at the next start.
     * Larger clusters skip this: a snapshot needs a quorum, and their startup does not wait for the
     * replay.
     */
    private static void snapshotBeforeStop(RatisLog<?> log) {
        if (log.isOperational() && log.isSingleMember() && log.hasEntriesAfterSnapshot()) {
            try {
                log.snapshot();
            } catch (ReplicatedLogException e) { // The log still holds every entry.
                LOG.warn("no snapshot was taken before shutdown: {}", e.getMessage());
            }
        }
    }

    private static void stop(RatisLog<?> log, DataDirectoryLock lock) {
        snapshotBeforeStop(log);
        log.close();
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
