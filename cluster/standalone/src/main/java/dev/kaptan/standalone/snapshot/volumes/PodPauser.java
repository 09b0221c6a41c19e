package dev.kaptan.standalone.snapshot.volumes;

import dev.kaptan.agent.probe.PauseLease;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.supervisor.PodContainers;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Pauses containers only under the {@link PauseLease} of this host's nodes (ADR 110). */
public record PodPauser(DataDirectoryLayout layout) {
    private static final Logger LOG = LoggerFactory.getLogger(PodPauser.class);
    private static final Duration INTERVAL = PauseLease.DURATION.dividedBy(4);

    /** Something that goes on in the background until it is closed. */
    public interface Activity extends AutoCloseable {
        @Override
        void close() throws IOException;
    }

    private interface Step {
        void run() throws IOException;
    }

    private List<PauseLease> leases() throws IOException {
        return DataDirectoryLayout.children(layout.nodeDirectories()).stream()
                .map(layout.nodeDirectories()::resolve)
                .filter(Files::isDirectory)
                .map(node -> new PauseLease(node, InstantSource.system()))
                .toList();
    }

    /** Pauses the containers that it can. The result renews the lease, and resumes them. */
    Activity pause(Set<String> containers) throws IOException {
        if (containers.isEmpty()) {
            return () -> {};
        }
        Step hold =
                () -> {
                    for (var lease : leases()) {
                        lease.hold(containers);
                    }
                };
        hold.run();
        var renewal = repeat("renew-pause", hold);
        new PodContainers(layout).setPaused(containers, true);
        return () -> {
            renewal.close();
            resume();
        };
    }

    /** Resumes the containers of the lease, regardless of its holder. */
    public void resume() throws IOException {
        var containers = new TreeSet<String>();
        for (var lease : leases()) {
            var state = lease.read();
            containers.addAll(state.held() ? state.containers() : List.of());
        }
        if (!containers.isEmpty()) {
            new PodContainers(layout).setPaused(containers, false);
            for (var lease : leases()) {
                lease.release();
            }
        }
    }

    /** Resumes the containers now, and from now on whenever their lease expires. */
    public Activity enforceExpiry() throws IOException {
        resume();
        return repeat(
                "expire-pause",
                () -> {
                    for (var lease : leases()) {
                        if (lease.isExpired()) {
                            LOG.warn("Resuming the Pods that an interrupted copy has left paused");
                            resume();
                        }
                    }
                });
    }

    /** Uses a platform thread, because a copy can occupy the carriers. */
    private static Activity repeat(String name, Step step) {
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
