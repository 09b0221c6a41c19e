package dev.kaptan.cli.neighbours;

import dev.kaptan.cli.cluster.InMemoryCluster;
import dev.kaptan.cli.it.TestCluster;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The cluster that everybody shares.
 *
 * @param kubeconfig the administrator's
 * @param request how long an ordinary request may take
 * @param pod how long an ordinary Pod may take from its creation to its end
 * @param crowd how many bad neighbours there are for each one that the cases name
 */
record MultiTenantCluster(
        URI server,
        Path kubeconfig,
        Duration request,
        Duration pod,
        int crowd,
        AutoCloseable cluster)
        implements AutoCloseable {

    /** Whole in this JVM, within seconds; bounds leave room for a busy machine. */
    static MultiTenantCluster simulated() throws Exception {
        return simulated((server, kubeconfig) -> {});
    }

    /** The same among objects that are there when its services start. */
    static MultiTenantCluster simulated(InMemoryCluster.DataSeeder filling) throws Exception {
        return of(new EchoContainerCluster(filling));
    }

    static MultiTenantCluster of(EchoContainerCluster simulation) {
        return new MultiTenantCluster(
                simulation.cluster().server(),
                simulation.cluster().kubeconfig(),
                Duration.ofSeconds(20),
                Duration.ofMinutes(2),
                Integer.getInteger("kaptan.neighbours.crowd", 1),
                simulation);
    }

    /** As users start it, with real containers. */
    static MultiTenantCluster real() {
        var cluster = TestCluster.up(1);
        return new MultiTenantCluster(
                URI.create(cluster.server()),
                cluster.kubeconfig(),
                Duration.ofSeconds(20),
                Duration.ofMinutes(2),
                10,
                cluster);
    }

    @Override
    public void close() throws Exception {
        cluster.close();
    }
}
