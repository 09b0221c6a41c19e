package dev.kaptan.standalone.snapshot;

import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.host.HostNetworks;
import dev.kaptan.standalone.config.AdvertiseAddressChecker;
import dev.kaptan.standalone.config.ClusterNetworkSelector;
import dev.kaptan.standalone.config.ListenPortChecker;
import dev.kaptan.standalone.config.NamedClusterInitializer;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.platform.RangeChoiceLock;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives a data directory without a store the identity of a saved cluster. The caller holds its
 * lock.
 *
 * @param name the cluster's name, or null if only its directory identifies it
 */
public record NewClusterIdentity(Path dataDirectory, @Nullable String name) {
    /** The others run code, expose the host or name its files, which a file must not decide. */
    private static final Set<ClusterSetting> PORTABLE =
            EnumSet.of(
                    ClusterSetting.KUBERNETES_VERSION,
                    ClusterSetting.DISABLE,
                    ClusterSetting.NODE_NAMES,
                    ClusterSetting.NODE_LABEL,
                    ClusterSetting.NODE_TAINT,
                    ClusterSetting.MEMORY,
                    ClusterSetting.LOGGING_FORMAT);

    private static final List<ClusterSetting> LEFT_TO_USER =
            List.of(
                    ClusterSetting.PLUGINS,
                    ClusterSetting.MANIFESTS,
                    ClusterSetting.MOUNT,
                    ClusterSetting.NODE_MOUNT,
                    ClusterSetting.PUBLISH,
                    ClusterSetting.LOCAL_REGISTRY,
                    ClusterSetting.REGISTRY_MIRROR,
                    ClusterSetting.DOCKER_LOGIN,
                    ClusterSetting.SET,
                    ClusterSetting.ALLOW_EXTERNAL_TRAFFIC);

    /**
     * Returns the options of a saved cluster that apply on any host.
     *
     * @throws UserException if one is malformed
     */
    public static Map<ClusterSetting, String> portableOptions(SnapshotManifest saved) {
        var options = select(saved, PORTABLE);
        options.put(ClusterSetting.NODES, Integer.toString(saved.nodes()));
        options.put(
                ClusterSetting.IP_FAMILY,
                saved.family() == ClusterIpFamily.IPV4
                        ? ClusterConfig.NONE
                        : saved.family().toString());
        var engine = saved.options().getOrDefault(ClusterSetting.ENGINE.key(), "");
        if (engine.equals(ClusterMetadata.SIMULATED)
                || (engine.equals(ClusterMetadata.EMBEDDED) && canRunEmbedded())) {
            options.put(ClusterSetting.ENGINE, engine);
        }
        return options;
    }

    private static boolean canRunEmbedded() {
        return Platform.current().isContainerHost() && Platform.current().isRoot();
    }

    private static Map<ClusterSetting, String> select(
            SnapshotManifest saved, Collection<ClusterSetting> settings) {
        var options = new EnumMap<ClusterSetting, String>(ClusterSetting.class);
        for (var setting : settings) {
            var value = saved.options().get(setting.key());
            if (value != null) {
                options.put(setting, value);
            }
        }
        ClusterConfig.DEFAULTS.with(options); // validates them
        return options;
    }

    /** Returns a line for each option that the user has to give again. */
    public static List<String> omittedOptions(SnapshotManifest saved, Set<ClusterSetting> given) {
        return LEFT_TO_USER.stream()
                .filter(setting ->
                        saved.options().containsKey(setting.key()) && !given.contains(setting))
                .map(setting ->
                        "The saved cluster had %s, which is not taken from a file."
                                .formatted(setting.flag()))
                .toList();
    }

    /** Returns whether a saved cluster is still on this host, in another data directory. */
    public static boolean isCopy(SnapshotManifest saved, Path dataDirectory) {
        return !saved.directory().isEmpty()
                && !saved.isOf(dataDirectory)
                && new File(saved.directory(), "config.yaml").exists();
    }

    /**
     * Prepares a restore. The cluster keeps its ports and its Pod CIDR, unless the original is
     * still on this host.
     *
     * @return the identity of the saved cluster
     */
    public SnapshotManifest adopt(SavedCluster cluster) throws IOException {
        var saved = cluster.identity("");
        boolean copy = isCopy(saved, dataDirectory);
        var ports = select(saved, List.of(ClusterSetting.PORT, ClusterSetting.STATE_PORT));
        var options = portableOptions(saved);
        options.putAll(
                select(saved, List.of(ClusterSetting.STATE_MEMBERS, ClusterSetting.POD_NETWORK)));
        var address = saved.options().get(ClusterSetting.APISERVER_ADVERTISE_ADDRESS.key());
        if (address != null
                && !saved.exported()
                && IpAddress.isIpv4(address)
                && AdvertiseAddressChecker.problem(address).isEmpty()) {
            options.put(ClusterSetting.APISERVER_ADVERTISE_ADDRESS, address);
        }
        var file = new ConfigFile(dataDirectory);
        boolean keepPorts =
                !copy
                        && !ports.isEmpty()
                        && ports.values().stream()
                                .map(Integer::parseInt)
                                .noneMatch(ListenPortChecker::isInUse);
        if (keepPorts && !file.read().isSet(ClusterSetting.PORT)) {
            options.putAll(ports);
        } else if (!ports.isEmpty() || name != null) {
            assignPorts(Map.of());
        }
        file.write(file.read().with(options));
        adoptNodeName(saved);
        if (!copy && saved.podCidr() != null) {
            adoptPodRange(saved.podCidr(), options.get(ClusterSetting.ENGINE));
        }
        return saved;
    }

    /** Also rebuilds that part of a cluster's lost metadata. */
    public void adoptNodeName(SnapshotManifest saved) {
        var node = saved.nodeName();
        if (node != null) {
            ClusterMetadata.update(dataDirectory, metadata -> metadata.withNodeName(node));
        }
    }

    /** The nodes of other hosts can stay only if the range does. */
    private void adoptPodRange(IpPrefix range, @Nullable String engine) throws IOException {
        if (HostNetworks.read().conflict(range) != null) {
            return;
        }
        if (!ClusterMetadata.EMBEDDED.equals(engine)
                && !range.equals(NodeEngine.Docker.POD_RANGE)) {
            ClusterMetadata.update(
                    dataDirectory, metadata -> metadata.withPodCidr(range.toString()));
        }
        try {
            var onDocker =
                    ClusterNetworkSelector.dockerRanges(ServiceCidrAllocator.of(dataDirectory));
            if (canRunEmbedded()
                    && onDocker.stream().noneMatch(range::overlaps)
                    && (engine == null
                            ? new NodeEngine.Docker(DockerSettings.DEFAULT_HOST).isMissing()
                            : engine.equals(ClusterMetadata.EMBEDDED))) {
                EmbeddedEngine.usePodRange(EngineSelector.directory(dataDirectory), range);
            }
        } catch (ContainerRuntimeException claimed) {
            // The start chooses another range, and moves the Nodes into it.
        }
    }

    /** Prepares a clone, which gets ports, ranges and keys like any new cluster. */
    public void create(SnapshotManifest saved, Map<ClusterSetting, String> flags)
            throws IOException {
        var file = new ConfigFile(dataDirectory);
        var options = portableOptions(saved);
        options.putAll(flags);
        adoptNodeName(saved);
        RangeChoiceLock.OF_HOST.call(() -> {
            var networks =
                    ClusterNetworkSelector.onThisHost(dataDirectory, file.read().with(options));
            return networks.services(
                    networks.engine(), null); // by this claim, others find the ports
        });

        assignPorts(flags);
        file.write(file.read().with(options));
        new ClusterRootKeys(dataDirectory).createMissing(Instant.now(), true);
    }

    /** The default cluster has the default ports, which no other one is given. */
    private void assignPorts(Map<ClusterSetting, String> flags) throws IOException {
        boolean given =
                flags.containsKey(ClusterSetting.PORT)
                        && flags.containsKey(ClusterSetting.STATE_PORT);
        if (!given && !Installation.DEFAULT_CLUSTER.equals(name)) {
            new NamedClusterInitializer(dataDirectory).assignPorts(flags);
        }
    }
}
