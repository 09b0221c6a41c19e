package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * The thread group of one Ratis server. Used on close to stop the threads that Ratis would
 * otherwise wait for too long.
 *
 * <p>Thread names cannot identify a server's threads, because members in one JVM may share a name.
 * The thread group can, because all of them inherit it from the thread that creates the server.
 */
final class RatisThreadGroup {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final ThreadGroup group = new ThreadGroup("ratis");

    /** A task that creates Ratis threads. */
    interface ThreadCreatingTask<T> {
        T call() throws IOException;
    }

    /**
     * Runs the task in this thread group and waits for it. Rethrows its exceptions, and interrupts
     * it if the caller is interrupted.
     */
    <T> T callInGroup(ThreadCreatingTask<T> creatingTask) throws IOException {
        var task = new FutureTask<T>(creatingTask::call);
        new Thread(group, task, "ratis-start").start();
        try {
            return task.get();
        } catch (InterruptedException e) {
            task.cancel(true);
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while starting", e);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }

    /**
     * Closes the Raft group and waits up to {@link #TIMEOUT} until it is closed. If another thread
     * is already closing it, Ratis alone would return while the log files are still open.
     */
    void close(RaftServer.Division division) {
        stopEvictor();
        stopWriterOnceClosed(division.getRaftLog());
        division.close();
        try {
            Deadline.in(TIMEOUT)
                    .await(
                            POLL_INTERVAL,
                            () -> division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Stops Ratis' cache eviction thread and waits for it to exit. Must run before the log is
     * closed.
     *
     * <p>In Ratis 3.3, {@code SegmentedRaftLog.close} joins that thread while holding the log's
     * lock. If the thread has something to evict, it needs the same lock and the two deadlock.
     */
    private void stopEvictor() {
        for (var thread : named("-cacheEviction-AwaitToRun")) {
            thread.interrupt();
            try {
                thread.join(TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Interrupts Ratis' log writer thread, in the background, once the log is closed.
     *
     * <p>That thread checks only once a second whether it should stop (Ratis 3.3). A closed log
     * accepts no entries, so an idle writer has nothing left to write. A busy writer is not
     * interrupted, because that would close its file.
     */
    private void stopWriterOnceClosed(RaftLog log) {
        var writers = named("-SegmentedRaftLogWorker");
        Thread.ofVirtual().start(() -> interruptIdle(writers, log));
    }

    private static void interruptIdle(List<Thread> writers, RaftLog log) {
        try {
            if (!Deadline.in(TIMEOUT).await(POLL_INTERVAL, () -> !log.isOpened())) {
                return;
            }
            // Wait briefly: the log reports itself closed just before it tells its writer to stop.
            Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException e) {
            return;
        }
        writers.stream()
                .filter(appender -> appender.getState() == Thread.State.TIMED_WAITING)
                .forEach(Thread::interrupt);
    }

    private List<Thread> named(String suffix) {
        return all().filter(thread -> thread.getName().endsWith(suffix)).toList();
    }

    private Stream<Thread> all() {
        var threads = new Thread[group.activeCount() + 16];
        while (true) {
            int found = group.enumerate(threads);
            if (found < threads.length) {
                return Arrays.stream(threads, 0, found);
            }
            // A full array may have cut off some threads, so retry with a larger one.
            threads = new Thread[threads.length * 2];
        }
    }
}
