package dev.kaptan.agent.copy;

import dev.kaptan.agent.probe.PauseLease;
import dev.kaptan.runtime.ContainerFreezer;
import dev.kaptan.runtime.ContainerFreezer.State;
import dev.kaptan.service.Cleanups;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Pauses Pods for a copy of their volumes, only under the {@link PauseLease} of their nodes (ADR
 * 133). One pause at a time has a node, whichever process holds it.
 *
 * @param nodes the directories of the nodes, in the same order for every holder
 */
public record ContainerPauser(List<Path> nodes, ContainerFreezer engine) {

    /** How often a holder repeats a copy whose pause was broken. */
    public static final int ATTEMPTS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(ContainerPauser.class);
    private static final Duration INTERVAL = PauseLease.DURATION.dividedBy(4);

    /** A file lock does not exclude the threads of its own process. */
    private static final Map<Path, Semaphore> HOLDERS = new ConcurrentHashMap<>();

    /** Lists the Pods that can write to what is copied. */
    public interface Users {
        Set<String> podUids() throws IOException;
    }

    /** An action that may fail with an I/O error. */
    public interface Step {
        void run() throws IOException;
    }

    /** Pods that stay paused until this is closed. */
    public static final class Pause implements AutoCloseable {
        private final ContainerFreezer engine;
        private final Users users;
        private final Map<String, State> start;
        private final Cleanups end;

        private Pause(
                ContainerFreezer engine, Users users, Map<String, State> start, Cleanups end) {
            this.engine = engine;
            this.users = users;
            this.start = start;
            this.end = end;
        }

        /** Returns false if a container could not be paused, or has started meanwhile. */
        public boolean isComplete() {
            return !start.containsValue(State.RUNNING);
        }

        /** Returns whether no container has run since the pause began, not even to exit. */
        public boolean isUnbroken() throws IOException {
            var now = engine.states(users.podUids());
            return isComplete()
                    && start.entrySet().containsAll(now.entrySet())
                    && now.keySet().containsAll(State.PAUSED.in(start));
        }

        @Override
        public void close() {
            end.close();
        }
    }

    private List<PauseLease> leases() {
        return nodes.stream().map(node -> new PauseLease(node, InstantSource.system())).toList();
    }

    /** Returns whether {@link #pause} would have something to pause. */
    public boolean isAnyRunning(Users users) throws IOException {
        return engine.states(users.podUids()).containsValue(State.RUNNING);
    }

    /** Waits for the end of any other pause, and pauses the containers that it can. */
    public Pause pause(Users users) throws IOException {
        var end = new Cleanups();
        try {
            lock(end);
            resume(); // what a killed holder has left
            var states = engine.states(users.podUids());
            var running = State.RUNNING.in(states);
            if (!running.isEmpty()) {
                freeze(running, end);
                states = engine.states(users.podUids());
            }
            return new Pause(engine, users, states, end);
        } catch (IOException | RuntimeException e) {
            end.close();
            throw e;
        }
    }

    private void lock(Cleanups end) throws IOException {
        for (var node : nodes) {
            var holder =
                    HOLDERS.computeIfAbsent(node.toRealPath(), first -> new Semaphore(1, true));
            holder.acquireUninterruptibly();
            end.add(holder::release);
            end.own(
                            FileChannel.open(
                                    node.resolve("pause.lock"),
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE))
                    .lock();
        }
    }

    private void freeze(Set<String> containers, Cleanups end) throws IOException {
        var onExit = new Thread(this::resumeOnExit);
        Runtime.getRuntime().addShutdownHook(onExit);
        end.add(() -> Runtime.getRuntime().removeShutdownHook(onExit));
        end.add(this::resume);
        Step hold =
                () -> {
                    for (var lease : leases()) {
                        lease.hold(containers);
                    }
                };
        hold.run();
        end.add(repeat("renew-pause", hold));
        engine.setPaused(containers, true);
    }

    private void resumeOnExit() {
        try {
            resume();
        } catch (IOException e) {
            LOG.warn("Pods stay paused until their lease expires: {}", e.getMessage());
        }
    }

    /** Resumes the containers of the lease, regardless of its holder. */
    public void resume() throws IOException {
        var containers = new TreeSet<String>();
        for (var lease : leases()) {
            var state = lease.read();
            containers.addAll(state.held() ? state.containers() : List.of());
        }
        if (!containers.isEmpty()) {
            engine.setPaused(containers, false);
            for (var lease : leases()) {
                lease.release();
            }
        }
    }

    /** Resumes the containers that a killed holder has left paused. */
    public void resumeAbandoned() {
        try {
            pause(Set::of).close();
        } catch (IOException e) {
            LOG.warn("Failed to resume the Pods of an interrupted copy: {}", e.getMessage());
        }
    }

    /** Resumes the containers if their holder has stopped renewing the lease. */
    public void resumeIfExpired() throws IOException {
        for (var lease : leases()) {
            if (lease.isExpired()) {
                LOG.warn("Resuming the Pods that an interrupted copy has left paused");
                resume();
            }
        }
    }

    /**
     * Runs a step several times in each duration of a lease, on a platform thread, because a copy
     * can occupy the carriers.
     */
    public static Closeable repeat(String name, Step step) {
        var closed = new CountDownLatch(1);
        var thread = Thread.ofPlatform().daemon().name(name).start(() -> runUntil(closed, step));
        return () -> {
            closed.countDown();
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
    }

    private static void runUntil(CountDownLatch closed, Step step) {
        try {
            while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    step.run();
                } catch (IOException | RuntimeException e) {
                    LOG.debug("Failed to use the pause lease", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
