package dev.kaptan.cli.neighbours;

import dev.kaptan.cli.cluster.InProcessCluster;
import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.cli.it.LaunchedCluster;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The cluster that the canary shares with the noisy tenants.
 *
 * @param kubeconfig the admin kubeconfig
 * @param requestTimeout how long an ordinary request may take
 * @param podTimeout how long an ordinary Pod may take from creation to completion
 * @param scaleFactor the factor by which each test case multiplies its noisy clients
 */
record MultiTenantCluster(
        URI server,
        Path kubeconfig,
        Duration requestTimeout,
        Duration podTimeout,
        int scaleFactor,
        AutoCloseable cluster)
        implements AutoCloseable {

    /** The interval at which exited containers are reported. */
    private static final long SETTLE_MILLIS = 20;

    /**
     * Starts a simulated cluster in this JVM, within seconds. The timeouts allow for a busy host.
     */
    static MultiTenantCluster simulated() throws Exception {
        return simulated((server, kubeconfig) -> {});
    }

    /** Starts a simulated cluster with objects that already exist when its services start. */
    static MultiTenantCluster simulated(InProcessCluster.DataSeeder filling) throws Exception {
        return simulated(Files.createTempDirectory("kaptan-neighbours"), filling);
    }

    /**
     * Starts a simulated cluster in which a container whose first argument is {@code echo} prints
     * the remaining arguments and exits. All other containers run until they are stopped.
     *
     * @param directory the data directory, which is deleted on close
     */
    static MultiTenantCluster simulated(Path directory, InProcessCluster.DataSeeder filling)
            throws Exception {
        var cluster = InProcessCluster.scripted(directory, MultiTenantCluster::behaviour, filling);
        var clock = Executors.newSingleThreadScheduledExecutor();
        clock.scheduleWithFixedDelay(
                cluster.scripted().runtime()::settle,
                SETTLE_MILLIS,
                SETTLE_MILLIS,
                TimeUnit.MILLISECONDS);
        return of(
                cluster,
                Integer.getInteger("kaptan.neighbours.crowd", 1),
                () -> {
                    clock.shutdownNow();
                    cluster.close();
                    FileTrees.delete(directory);
                });
    }

    private static SimulatedBehavior behaviour(ContainerSpec spec) {
        var args = spec.args();
        if (args == null || args.isEmpty() || !args.getFirst().equals("echo")) {
            return SimulatedBehavior.runsForever();
        }
        return SimulatedBehavior.exits(0, Duration.ZERO)
                .writing(String.join(" ", args.subList(1, args.size())));
    }

    /** Starts a cluster as users do, with real containers. */
    static MultiTenantCluster real() {
        var cluster = LaunchedCluster.up(1);
        return of(cluster, 10, cluster);
    }

    private static MultiTenantCluster of(TestCluster cluster, int scaleFactor, AutoCloseable stop) {
        return new MultiTenantCluster(
                cluster.server(),
                cluster.kubeconfig(),
                Duration.ofSeconds(20),
                Duration.ofMinutes(2),
                scaleFactor,
                stop);
    }

    @Override
    public void close() throws Exception {
        cluster.close();
    }
}
