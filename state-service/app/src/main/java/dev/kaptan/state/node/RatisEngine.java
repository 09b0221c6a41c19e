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
 * A member of a Raft group with a data directory of its own.
 *
 * @param progress receives a message every few seconds while a single member replays its log
 */
public record RatisEngine(RatisSettings settings, Consumer<String> progress) implements StorageEngine {

    private static final Logger LOG = LoggerFactory.getLogger(RatisEngine.class);

    public RatisEngine(RatisSettings settings) {
        this(settings, message -> {});
    }

    @Override
    public RunningEngine start(StoreStateMachine machine) throws IOException {
        var lessor = new Lessor(System::nanoTime);
        // Until Raft says otherwise.
        lessor.leading(false);
        machine.listen(lessor);
        machine.answerWith(question -> ForwardingLeaseTracker.answer(lessor, question));
        var lock = new DataDirectoryLock(settings.directory());
        try {
            var log = new RatisLog<>(settings, machine, progress);
            return new RunningEngine(log, new ForwardingLeaseTracker(lessor, log), () -> end(log, lock));
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Lets the next start of a single member replay nothing. One of several members takes none: a
     * snapshot needs a quorum, and their start does not wait for the replay.
     */
    private static void snapshotBeforeStop(RatisLog<?> log) {
        if (log.works() && log.alone() && log.hasEntriesAfterSnapshot()) {
            try {
                log.snapshot();
            } catch (ReplicatedLogException e) { // the log still holds every entry
                LOG.warn("no snapshot was taken before the stop: {}", e.getMessage());
            }
        }
    }

    private static void end(RatisLog<?> log, DataDirectoryLock lock) {
        snapshotBeforeStop(log);
        log.close();
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
