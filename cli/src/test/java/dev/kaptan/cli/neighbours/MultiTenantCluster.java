package dev.kaptan.cli.neighbours;

import dev.kaptan.cli.cluster.InMemoryCluster;
import dev.kaptan.cli.it.TestCluster;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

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

    /**
     * Starts a simulated cluster in this JVM, within seconds. The timeouts allow for a busy host.
     */
    static MultiTenantCluster simulated() throws Exception {
        return simulated((server, kubeconfig) -> {});
    }

    /** Starts a simulated cluster with objects that already exist when its services start. */
    static MultiTenantCluster simulated(InMemoryCluster.DataSeeder filling) throws Exception {
        return of(new EchoContainerCluster(filling));
    }

    static MultiTenantCluster of(EchoContainerCluster containerCluster) {
        return new MultiTenantCluster(
                containerCluster.cluster().server(),
                containerCluster.cluster().kubeconfig(),
                Duration.ofSeconds(20),
                Duration.ofMinutes(2),
                Integer.getInteger("kaptan.neighbours.crowd", 1),
                containerCluster);
    }

    /** Starts a cluster as users do, with real containers. */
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
