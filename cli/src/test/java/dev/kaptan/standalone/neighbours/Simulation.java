package dev.kaptan.standalone.neighbours;

import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.memory.Behaviour;
import dev.kaptan.standalone.MemoryCluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A cluster in this JVM whose containers end by themselves: one whose first argument is {@code
 * echo} writes the others and ends, all others run until they are stopped.
 */
final class Simulation implements AutoCloseable {

    /** How often containers that have ended are reported. */
    private static final long SETTLE_MILLIS = 20;

    private final Path directory;
    private final MemoryCluster cluster;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    Simulation(MemoryCluster.Filling filling) throws Exception {
        this(Files.createTempDirectory("kaptan-neighbours"), filling);
    }

    /**
     * @param directory the data directory, which goes at the end
     */
    Simulation(Path directory, MemoryCluster.Filling filling) throws Exception {
        this.directory = directory;
        cluster = new MemoryCluster(directory, Simulation::behaviour, filling);
        clock.scheduleWithFixedDelay(
                cluster.runtime()::settle, SETTLE_MILLIS, SETTLE_MILLIS, TimeUnit.MILLISECONDS);
    }

    MemoryCluster cluster() {
        return cluster;
    }

    private static Behaviour behaviour(ContainerSpec spec) {
        var args = spec.args();
        if (args == null || args.isEmpty() || !args.getFirst().equals("echo")) {
            return Behaviour.runsForever();
        }
        return Behaviour.exits(0, Duration.ZERO)
                .writing(String.join(" ", args.subList(1, args.size())));
    }

    @Override
    public void close() throws Exception {
        clock.shutdownNow();
        cluster.close();
        FileTrees.delete(directory);
    }
}
