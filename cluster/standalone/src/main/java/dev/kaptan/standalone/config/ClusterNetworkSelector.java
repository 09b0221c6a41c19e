package dev.kaptan.standalone.config;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.host.HostIpv6;
import dev.kaptan.runtime.host.HostNetworks;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the Pod CIDR and the Service CIDR of a new cluster from its options and the host's
 * networks. An existing cluster keeps them.
 */
public record ClusterNetworkSelector(
        ServiceCidrAllocator allocator, ClusterConfig config, HostNetworks host) {

    private static final int ADDRESSES_PER_NODE = 256;

    /**
     * Returns the selector for this host's networks. Changes nothing.
     *
     * @throws UserException if the cluster cannot have the requested IP families here
     */
    public static ClusterNetworkSelector onThisHost(Path dataDirectory, ClusterConfig config)
            throws IOException {
        var allocator = ServiceCidrAllocator.of(dataDirectory);
        var claimed = EmbeddedEngine.rangesOfOthers(EngineSelector.directory(dataDirectory));
        var host = HostNetworks.read().reserving(claimed);
        var selector = new ClusterNetworkSelector(allocator, config, host);
        var family = selector.family();
        if (family == ClusterIpFamily.IPV4 || selector.isSimulated()) {
            return selector;
        }
        HostIpv6.CURRENT.requireEnabled();
        var advertised = config.get(ClusterSetting.APISERVER_ADVERTISE_ADDRESS);
        if (advertised != null
                && IpAddress.isIpv4(advertised)
                && AdvertiseAddressChecker.problem(advertised).isEmpty()) {
            HostIpv6.CURRENT.addressBeside(advertised);
        }
        return new ClusterNetworkSelector(allocator, config, host.forFamily(family));
    }

    private boolean isSimulated() {
        var engine = config.get(ClusterSetting.ENGINE);
        return engine == null
                ? ClusterMetadata.read(allocator.dataDirectory()).isSimulated()
                : engine.equals(ClusterMetadata.SIMULATED);
    }

    /**
     * Returns the cluster's IP families.
     *
     * @throws UserException if an existing cluster has others, or the other options rule them out
     */
    ClusterIpFamily family() {
        var requested = config.get(ClusterSetting.IP_FAMILY);
        var current = allocator.hasCluster() ? allocator.savedFamily() : ClusterIpFamily.IPV4;
        var family = requested == null ? current : ClusterIpFamily.parse(requested);
        if (family != current && allocator.hasCluster()) {
            throw cannotChange(ClusterSetting.IP_FAMILY, current);
        }
        List<ClusterSetting> unsupported =
                switch (family) {
                    case IPV4 -> List.of();
                    case DUAL -> List.of(ClusterSetting.ETCD_SERVERS);
                    case IPV6 ->
                            List.of(
                                    ClusterSetting.ETCD_SERVERS,
                                    ClusterSetting.APISERVER_ADVERTISE_ADDRESS);
                };
        for (var setting : unsupported) {
            if (config.isSet(setting)) {
                throw new UserException(
                        "--ip-family %s does not support %s".formatted(family, setting.flag()));
            }
        }
        return family;
    }

    /**
     * Selects the container engine, with the cluster's Pod CIDR.
     *
     * @throws UserException if the cluster cannot have the requested range
     */
    public NodeEngine engine() {
        var requested = config.cidr(ClusterSetting.POD_CIDR);
        if (requested != null) {
            requireRoomForNodes(requested);
        }
        var name = config.get(ClusterSetting.ENGINE);
        var services = config.cidr(ClusterSetting.SERVICE_CIDR);
        var rest =
                host.reserving(
                        services == null
                                ? List.of()
                                : List.of(new ServiceNetwork(services).span()));
        boolean isNew = !allocator.hasCluster();
        var engine =
                EngineSelector.of(
                        allocator.dataDirectory(),
                        name,
                        place -> embeddedRange(place, isNew ? requested : null, rest));
        var family = family();
        requireSupport(engine, family, config.isSet(ClusterSetting.APISERVER_ADVERTISE_ADDRESS));
        // The shared Docker network has only IPv4, so a restored dual-stack cluster leaves it too.
        boolean mayShare = family == ClusterIpFamily.IPV4;
        if (engine instanceof NodeEngine.Docker docker
                && (isNew
                        || (!mayShare && docker.podRange().equals(NodeEngine.Docker.POD_RANGE)))) {
            var range =
                    mayShare
                            ? dockerRange(requested, rest)
                            : ownDockerRange(
                                    requested,
                                    rest.reserving(List.of(NodeEngine.Docker.POD_RANGE)));
            var text = range.equals(NodeEngine.Docker.POD_RANGE) ? null : range.toString();
            ClusterMetadata.update(
                    allocator.dataDirectory(), metadata -> metadata.withPodCidr(text));
            return new NodeEngine.Docker(docker.host(), range);
        }
        if (requested != null && engine instanceof NodeEngine.Simulated) {
            throw new UserException(
                    "simulated nodes have no network, so they do not support --pod-cidr");
        }
        requirePodRange(engine);
        return engine;
    }

    /** Docker gives every container an IPv4 address, and no routes to other hosts' IPv6 Pods. */
    public static void requireSupport(
            NodeEngine engine, ClusterIpFamily family, boolean multiHost) {
        if (engine instanceof NodeEngine.Docker
                && family != ClusterIpFamily.IPV4
                && (multiHost || family == ClusterIpFamily.IPV6)) {
            throw new UserException(
                    "--ip-family %s%s does not work on Docker: use --engine embedded, as root"
                            .formatted(family, multiHost ? " with several hosts" : ""));
        }
    }

    private void requireRoomForNodes(IpPrefix pods) {
        int nodes = config.number(ClusterSetting.NODES);
        if (pods.size() / ADDRESSES_PER_NODE < nodes) {
            throw new UserException(
                    "--pod-cidr %s is too small for --nodes %d: each node takes a /24"
                            .formatted(pods, nodes));
        }
    }

    /** Fails if {@code --pod-cidr} names another range than the engine's. */
    public void requirePodRange(NodeEngine engine) {
        var requested = config.cidr(ClusterSetting.POD_CIDR);
        if (requested != null && !requested.equals(engine.podRange())) {
            throw cannotChange(ClusterSetting.POD_CIDR, engine.podRange());
        }
    }

    /**
     * Returns the Pod CIDRs of the other clusters on Docker. The routes do not show one while its
     * cluster starts, or after {@code docker network prune}.
     */
    public static List<IpPrefix> dockerRanges(ServiceCidrAllocator allocator) {
        var ranges = new ArrayList<IpPrefix>();
        for (var other : allocator.claims().otherOwners(allocator.dataDirectory()).values()) {
            try {
                var metadata = ClusterMetadata.read(other);
                if (!metadata.isSimulated()
                        && EmbeddedEngine.claimedPodRange(EngineSelector.directory(other))
                                == null) {
                    var own = metadata.podCidr();
                    ranges.add(
                            own == null ? NodeEngine.Docker.POD_RANGE : IpPrefix.parseSubnet(own));
                }
            } catch (RuntimeException damaged) {
                // That cluster cannot start, and must not keep this one from starting.
            }
        }
        return ranges;
    }

    private IpPrefix embeddedRange(Path place, @Nullable IpPrefix requested, HostNetworks host) {
        if (EmbeddedEngine.claimedPodRange(place) != null) {
            return EmbeddedEngine.podRange(place, host);
        }
        var rest = host.reserving(dockerRanges(allocator));
        if (requested != null) {
            requireFree("--pod-cidr " + requested, requested, rest);
            EmbeddedEngine.usePodRange(place, requested);
        }
        return EmbeddedEngine.podRange(place, rest);
    }

    /** Prefers the network that all clusters on a Docker engine share, whose bridge may exist. */
    private static IpPrefix dockerRange(@Nullable IpPrefix requested, HostNetworks host) {
        var shared = NodeEngine.Docker.POD_RANGE;
        boolean usable = host.conflict(shared) == null || hasDockerBridge(shared, host);
        if (usable && (requested == null || requested.equals(shared))) {
            return shared;
        }
        return ownDockerRange(requested, host);
    }

    /** An embedded engine's bridge has the same route and address, but it also claims the range. */
    private static boolean hasDockerBridge(IpPrefix range, HostNetworks host) {
        return host.routes().contains(range)
                && host.reserved().contains(new IpPrefix(range.gateway(), 32))
                && host.reserved().stream()
                        .filter(range::overlaps)
                        .allMatch(each -> each.prefix() == 32);
    }

    private static IpPrefix ownDockerRange(@Nullable IpPrefix requested, HostNetworks host) {
        if (requested == null) {
            return host.usable(HostNetworks.POD_CANDIDATES).stream()
                    .findFirst()
                    .orElseThrow(() ->
                            new UserException(
                                    "no range of addresses is free for Pods: choose one with kaptan"
                                            + " up --pod-cidr"));
        }
        requireFree("--pod-cidr " + requested, requested, host);
        return requested;
    }

    /**
     * Returns the cluster's Service ranges.
     *
     * @param etcd an external store, which may already contain a cluster
     */
    public ServiceNetwork services(NodeEngine engine, @Nullable StoreEndpoints etcd) {
        var family = family();
        var chosen =
                allocator.choose(
                        etcd,
                        config.cidr(ClusterSetting.SERVICE_CIDR),
                        host.reserving(
                                List.of(
                                        ClusterOptions.podCidrPool(
                                                engine, config.number(ClusterSetting.NODES)))));
        if (chosen.family() != family && etcd != null) {
            throw new UserException(
                    "the cluster in --etcd-servers has IPv6 Services, which kaptan up does not"
                            + " support there");
        }
        allocator.saveFamily(family);
        return new ServiceNetwork(chosen.services(), family);
    }

    static void requireFree(String option, IpPrefix range, HostNetworks host) {
        var conflict = host.conflict(range);
        if (conflict != null) {
            throw new UserException(
                    "%s overlaps %s, which this host or a cluster on it uses: choose another range"
                            .formatted(option, conflict));
        }
    }

    static UserException cannotChange(ClusterSetting setting, Object current) {
        return new UserException(
                "%1$s cannot be changed, and this cluster has %2$s: use %1$s none, or start over with kaptan reset"
                        .formatted(setting.flag(), current));
    }
}
