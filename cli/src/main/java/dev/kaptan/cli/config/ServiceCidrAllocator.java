package dev.kaptan.cli.config;

import dev.kaptan.cli.datadir.ClusterMetadata;
import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.platform.FileErrors;
import dev.kaptan.cli.startup.StartupException;
import dev.kaptan.cli.supervisor.StartupProgressReporter;
import dev.kaptan.helpers.net.Ipv4Cidr;
import dev.kaptan.runtime.host.CidrClaims;
import dev.kaptan.runtime.host.KernelRouteReader;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Allocates a cluster's Service CIDR. An existing cluster keeps its range; a new cluster gets one
 * that is unused on the host. The range is saved in the {@link ClusterMetadata}.
 *
 * @param claims the ranges reserved on this host; a non-root user sees only their own reservations
 *     and the host's routes
 */
public record ServiceCidrAllocator(Path dataDirectory, CidrClaims claims) {

    /** The candidate CIDRs from 10.96.0.0 upwards, each including a load balancer range. */
    private static final List<Ipv4Cidr> CANDIDATES =
            IntStream.iterate(96, i -> i < 128, i -> i + 2)
                    .mapToObj(i -> Ipv4Cidr.parseSubnet("10." + i + ".0.0/15"))
                    .toList();

    private static final String CONFLICT_WARNING =
            "Another cluster on this host uses the same Service CIDR (%s) and may receive this"
                    + " cluster's traffic: recreate one of them with kaptan reset";

    public static ServiceCidrAllocator of(Path dataDirectory) {
        var host = Path.of("/var/lib");
        var shared =
                Files.isWritable(host)
                        ? host.resolve("kaptan")
                        : Path.of(System.getProperty("user.home"), ".local/state/kaptan");
        return new ServiceCidrAllocator(
                dataDirectory.toAbsolutePath().normalize(),
                new CidrClaims(shared.resolve("service-ranges")));
    }

    /**
     * Returns the cluster's range, allocating one if necessary.
     *
     * @param etcd an external store, which may already contain a cluster
     * @throws StartupException if no range is free, or the store or the directory is unusable
     */
    public ServiceNetwork choose(@Nullable StoreEndpoints etcd) {
        try {
            var known = existing();
            if (known == null) {
                known = etcd == null ? null : readFromStore(etcd);
            }
            if (known == null) {
                known = allocate();
            }
            if (!reserve(known)) {
                new StartupProgressReporter(dataDirectory)
                        .report(CONFLICT_WARNING.formatted(known.services()));
            }
            return known;
        } catch (IOException e) {
            throw new StartupException(
                    "cannot use %s: %s".formatted(dataDirectory, FileErrors.message(e)), e);
        }
    }

    /**
     * Returns the saved Service CIDR, or null for a new cluster. Clusters from builds that did not
     * save it use the default.
     */
    private @Nullable ServiceNetwork existing() {
        var written = saved();
        if (written != null) {
            return written;
        }
        boolean old =
                Files.exists(new DataDirectoryLayout(dataDirectory).caCertificate())
                        || new StoreTopology(dataDirectory).recorded() > 0;
        return old ? ServiceNetwork.DEFAULT : null;
    }

    public @Nullable ServiceNetwork saved() {
        var text = ClusterMetadata.read(dataDirectory).serviceCidr();
        return text == null ? null : new ServiceNetwork(Ipv4Cidr.parseSubnet(text));
    }

    private static @Nullable ServiceNetwork readFromStore(StoreEndpoints etcd) throws IOException {
        try (var client = StoreClient.of(etcd)) {
            return ServiceNetwork.of(client.value(ServiceNetwork.KUBERNETES_SERVICE_KEY));
        }
    }

    private ServiceNetwork allocate() throws IOException {
        var range = claims.claimFirst(CANDIDATES, KernelRouteReader.read(), dataDirectory);
        if (range == null) {
            throw new StartupException(
                    "no free Service CIDR between 10.96.0.0 and 10.127.255.255: remove a cluster or"
                            + " network that uses one",
                    null);
        }
        return ServiceNetwork.from(range.first());
    }

    /**
     * Saves the Service CIDR and reserves it on this host.
     *
     * @return false if another cluster on this host also uses it
     */
    public boolean reserve(ServiceNetwork network) throws IOException {
        var range = network.services().toString();
        ClusterMetadata.update(dataDirectory, metadata -> metadata.withServiceCidr(range));
        return claims.tryClaim(network.services(), dataDirectory);
    }

    /**
     * Releases this cluster's Service CIDR, so that other clusters can use it.
     *
     * @return the released ranges; empty if none were reserved or another cluster still uses them
     */
    public List<String> release() throws IOException {
        var network = saved();
        return network != null && claims.release(network.services(), dataDirectory)
                ? network.ranges()
                : List.of();
    }

    /** Returns whether no cluster on this host has a Service CIDR reserved. */
    public boolean isLast() {
        return claims.isEmpty();
    }
}
