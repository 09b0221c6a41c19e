package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.route.PodNetworkMode;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.config.AdvertiseAddressChecker;
import dev.kaptan.standalone.config.ClusterFeatures;
import dev.kaptan.standalone.config.ClusterNetworkSelector;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.config.manifests.ManifestsOptionHandler;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DiskReserve;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.join.ControlPlaneJoinData;
import dev.kaptan.standalone.run.ExistingClusterCheck;
import dev.kaptan.standalone.run.SurplusNodeRemover;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.standalone.supervisor.SupervisorClient;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.concurrent.Callable;

/** Runs the cluster in the foreground until it is signalled to stop. */
@Command(name = "run", hidden = true, modelTransformer = ConfigFlags.class)
public final class RunClusterCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (ControlPlaneJoinData.isPartiallySaved(dataDirectory)) {
            throw new UserException(
                    "joining the control plane was interrupted: run kaptan join again, or"
                            + " kaptan reset");
        }
        ManifestsOptionHandler.requireDirectory(
                ConfigFlags.specifiedFlags(spec).get(ClusterSetting.MANIFESTS));
        new DiskReserve(dataDirectory).requireSpaceToStart();
        var existing = new ExistingClusterCheck(new DataDirectoryLayout(dataDirectory));
        existing.requireKeysAndMetadata();
        var config = config();
        if (EtcdOptions.endpoints(config) == null) {
            existing.requireStore();
        }
        var layout = new DataDirectoryLayout(dataDirectory);
        layout.recordNodeNames(layout.nodeNamesAtStart(config.nodeNames()));
        var mode = podNetwork(config);
        var removal = SurplusNodeRemover.of(options(config));
        try (var start = new ClusterRunner(dataDirectory, config, mode)) {
            start.run(removal);
        }
        return 0;
    }

    /**
     * Resolves the configuration. Unless {@code --state-members} is given, an existing store keeps
     * its members even if the saved setting is lower.
     */
    private ClusterConfig config() throws IOException {
        var config = ConfigFlags.resolve(spec, dataDirectory, EnumSet.allOf(ClusterSetting.class));
        int members = new StoreTopology(dataDirectory).recorded();
        return members > config.number(ClusterSetting.STATE_MEMBERS)
                        && !isSpecified(ClusterSetting.STATE_MEMBERS)
                ? config.with(ClusterSetting.STATE_MEMBERS, members)
                : config;
    }

    private boolean isSpecified(ClusterSetting setting) {
        return ConfigFlags.specifiedFlags(spec).containsKey(setting);
    }

    /**
     * Returns the Pod network mode to publish, or null to keep the current one. In a multi-node
     * control plane only an explicit flag counts, because the saved mode may be outdated.
     */
    private @Nullable PodNetworkMode podNetwork(ClusterConfig config) {
        var mode = config.get(ClusterSetting.POD_NETWORK);
        boolean applies =
                isSpecified(ClusterSetting.POD_NETWORK)
                        || ControlPlaneConfig.read(dataDirectory) == null;
        return mode == null || !applies ? null : PodNetworkMode.parse(mode);
    }

    private ClusterOptions options(ClusterConfig config) throws IOException {
        var plane = ControlPlaneConfig.read(dataDirectory);
        var store = EtcdOptions.endpoints(config);
        var networks = ClusterNetworkSelector.onThisHost(dataDirectory, config);
        var engine =
                plane == null
                        ? networks.engine()
                        : engine(config.get(ClusterSetting.ENGINE), plane);
        networks.requirePodRange(engine);
        var options =
                new ClusterOptions(
                        dataDirectory,
                        config.number(ClusterSetting.PORT),
                        config.number(ClusterSetting.STATE_PORT),
                        config.number(ClusterSetting.STATE_MEMBERS),
                        config.number(ClusterSetting.NODES),
                        engine,
                        networks.services(engine, store),
                        store,
                        address(config.get(ClusterSetting.APISERVER_ADVERTISE_ADDRESS), plane),
                        plane,
                        Boolean.parseBoolean(config.get(ClusterSetting.ALLOW_EXTERNAL_TRAFFIC)),
                        ClusterFeatures.of(config));
        var problem = AdvertiseAddressChecker.problem(options.advertiseAddress());
        if (problem.isPresent()) {
            throw new UserException(problem.get());
        }
        return options;
    }

    /**
     * Returns the advertise address. In a multi-node control plane, it must be the address that the
     * other nodes already use.
     */
    private static @Nullable String address(
            @Nullable String advertiseAddress, @Nullable ControlPlaneConfig plane) {
        if (plane == null) {
            return advertiseAddress;
        }
        if (advertiseAddress != null && !advertiseAddress.equals(plane.address())) {
            throw new UserException(
                    "the other control plane nodes know this node by the address %s, not %s: use --apiserver-advertise-address none"
                            .formatted(plane.address(), advertiseAddress));
        }
        return plane.address();
    }

    /** Selects the container engine in a multi-node control plane, which shares one Pod CIDR. */
    private NodeEngine engine(@Nullable String engine, ControlPlaneConfig plane) {
        var pods = IpPrefix.parseSubnet(plane.podRange());
        var chosen =
                EngineSelector.of(
                        dataDirectory,
                        engine,
                        place -> {
                            EmbeddedEngine.usePodRange(place, pods);
                            return pods;
                        });
        ClusterNetworkSelector.requireSupport(
                chosen, ServiceCidrAllocator.of(dataDirectory).savedFamily(), true);
        if (!chosen.podRange().equals(pods)) {
            throw new UserException(
                    "Docker's Pod CIDR is %s, but the cluster's is %s: use --engine embedded"
                            .formatted(chosen.podRange(), pods));
        }
        return chosen;
    }

    /** Records the store's endpoints for later commands, and reports that the cluster is ready. */
    public static void announce(
            ClusterOptions options, StoreEndpoints store, SupervisorClient.Ready ready)
            throws IOException {
        Files.createDirectories(new DataDirectoryLayout(options.dataDirectory()).run());
        new StoreEndpointsFile(options.dataDirectory()).write(store);
        announce(options.dataDirectory(), ready);
    }

    static void announce(Path dataDirectory, SupervisorClient.Ready ready) {
        new SupervisorClient(new DataDirectoryLayout(dataDirectory)).reportReady(ready);
        System.out.print(ready.message());
    }
}
