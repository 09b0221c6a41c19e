package dev.kaptan.standalone.config;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.host.CidrClaims;
import dev.kaptan.runtime.host.HostNetworks;
import dev.kaptan.service.FileErrors;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.UserDirectories;
import dev.kaptan.standalone.supervisor.StartupProgressReporter;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Allocates a cluster's Service CIDR. An existing cluster keeps its range; a new cluster gets one
 * that is unused on the host. The range is saved in the {@link ClusterMetadata}.
 *
 * @param claims the ranges reserved on this host; a non-root user sees only their own reservations
 *     and the host's routes
 */
public record ServiceCidrAllocator(Path dataDirectory, CidrClaims claims) {

    private static final String CONFLICT_WARNING =
            "Another cluster on this host uses the same Service CIDR (%s) and may receive this"
                    + " cluster's traffic: recreate one of them with kaptan reset";

    public static ServiceCidrAllocator of(Path dataDirectory) {
        var host = Path.of("/var/lib");
        var shared =
                Files.isWritable(host)
                        ? host.resolve("kaptan")
                        : UserDirectories.home().resolve(".local/state/kaptan");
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
    public ServiceNetwork choose(@Nullable StoreEndpoints etcd) throws IOException {
        return choose(etcd, null, HostNetworks.read());
    }

    /**
     * Like {@link #choose(StoreEndpoints)}, on a host with the given networks.
     *
     * @param requested the value of {@code --service-cidr}
     * @throws UserException if the cluster cannot have the requested range
     */
    ServiceNetwork choose(
            @Nullable StoreEndpoints etcd, @Nullable IpPrefix requested, HostNetworks host) {
        try {
            if (requested != null && !hasCluster()) {
                release();
                ClusterMetadata.update(dataDirectory, metadata -> metadata.withServiceCidr(null));
            }
            var known = existing();
            if (known == null) {
                known = etcd == null ? null : readFromStore(etcd);
            }
            if (known == null) {
                known = allocate(requested, host.reserving(spansOfOtherClusters()));
            }
            if (requested != null && !requested.equals(known.services())) {
                throw ClusterNetworkSelector.cannotChange(
                        ClusterSetting.SERVICE_CIDR, known.services());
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
        return hasCluster() ? ServiceNetwork.DEFAULT : null;
    }

    /** Returns whether certificates or stored objects already depend on the cluster's ranges. */
    boolean hasCluster() {
        return Files.exists(new DataDirectoryLayout(dataDirectory).caCertificate())
                || new StoreTopology(dataDirectory).recorded() > 0;
    }

    public @Nullable ServiceNetwork saved() {
        var text = ClusterMetadata.read(dataDirectory).serviceCidr();
        return text == null ? null : new ServiceNetwork(IpPrefix.parseSubnet(text), savedFamily());
    }

    void saveFamily(ClusterIpFamily family) {
        var name = family == ClusterIpFamily.IPV4 ? null : family.toString();
        ClusterMetadata.update(dataDirectory, metadata -> metadata.withIpFamily(name));
    }

    public ClusterIpFamily savedFamily() {
        var name = ClusterMetadata.read(dataDirectory).ipFamily();
        return name == null ? ClusterIpFamily.IPV4 : ClusterIpFamily.parse(name);
    }

    private static @Nullable ServiceNetwork readFromStore(StoreEndpoints etcd) throws IOException {
        try (var client = StoreClient.of(etcd)) {
            return ServiceNetwork.read(client::value);
        }
    }

    /** Returns a saved cluster's ranges, unless another cluster on this host has them. */
    public ServiceNetwork chooseFor(ServiceNetwork restored) throws IOException {
        var others = spansOfOtherClusters();
        if (others.stream().noneMatch(restored.span()::overlaps)) {
            return restored;
        }
        var own = saved();
        if (own == null) {
            own = allocate(null, HostNetworks.read().reserving(others));
        }
        return new ServiceNetwork(own.services(), restored.family());
    }

    private List<IpPrefix> spansOfOtherClusters() {
        return claims.ofOthers(dataDirectory).stream()
                .map(each -> new ServiceNetwork(each).span())
                .toList();
    }

    private ServiceNetwork allocate(@Nullable IpPrefix requested, HostNetworks host)
            throws IOException {
        if (requested != null) {
            var network = new ServiceNetwork(requested);
            ClusterNetworkSelector.requireFree(
                    "--service-cidr %s with its load balancer range %s"
                            .formatted(requested, network.loadBalancerRange()),
                    network.span(),
                    host);
            return network;
        }
        var usable =
                host.usable(HostNetworks.SERVICE_CANDIDATES).stream()
                        .map(span -> ServiceNetwork.from(span.first()).services())
                        .toList();
        var range = claims.claimFirst(usable, dataDirectory);
        if (range == null) {
            throw new StartupException(
                    "no range of addresses is free for Services: choose one with kaptan up"
                            + " --service-cidr",
                    null);
        }
        return new ServiceNetwork(range);
    }

    /**
     * Saves the Service CIDR and reserves it on this host.
     *
     * @return false if another cluster on this host also uses it
     */
    public boolean reserve(ServiceNetwork network) throws IOException {
        var range = network.services().toString();
        ClusterMetadata.update(dataDirectory, metadata -> metadata.withServiceCidr(range));
        saveFamily(network.family());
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
}
