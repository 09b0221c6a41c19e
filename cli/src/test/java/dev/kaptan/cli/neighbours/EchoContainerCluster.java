package dev.kaptan.cli.neighbours;

import dev.kaptan.cli.cluster.InMemoryCluster;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * An in-memory cluster in which a container whose first argument is {@code echo} prints the
 * remaining arguments and exits. All other containers run until they are stopped.
 */
final class EchoContainerCluster implements AutoCloseable {

    /** The interval at which exited containers are reported. */
    private static final long SETTLE_MILLIS = 20;

    private final Path directory;
    private final InMemoryCluster cluster;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    EchoContainerCluster(InMemoryCluster.DataSeeder filling) throws Exception {
        this(Files.createTempDirectory("kaptan-neighbours"), filling);
    }

    /**
     * @param directory the data directory, which is deleted on close
     */
    EchoContainerCluster(Path directory, InMemoryCluster.DataSeeder filling) throws Exception {
        this.directory = directory;
        cluster = new InMemoryCluster(directory, EchoContainerCluster::behaviour, filling);
        clock.scheduleWithFixedDelay(
                cluster.runtime()::settle, SETTLE_MILLIS, SETTLE_MILLIS, TimeUnit.MILLISECONDS);
    }

    InMemoryCluster cluster() {
        return cluster;
    }

    private static SimulatedBehavior behaviour(ContainerSpec spec) {
        var args = spec.args();
        if (args == null || args.isEmpty() || !args.getFirst().equals("echo")) {
            return SimulatedBehavior.runsForever();
        }
        return SimulatedBehavior.exits(0, Duration.ZERO)
                .writing(String.join(" ", args.subList(1, args.size())));
    }

    @Override
    public void close() throws Exception {
        clock.shutdownNow();
        cluster.close();
        FileTrees.delete(directory);
    }
}
