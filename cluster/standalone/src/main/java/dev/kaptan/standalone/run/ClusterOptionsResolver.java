package dev.kaptan.standalone.run;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.route.PodNetworkMode;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.config.AdvertiseAddressChecker;
import dev.kaptan.standalone.config.ClusterFeatures;
import dev.kaptan.standalone.config.ClusterFlags;
import dev.kaptan.standalone.config.ClusterNetworkSelector;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.platform.RangeChoiceLock;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** Derives the options of a start from its flags and its data directory. */
record ClusterOptionsResolver(ClusterFlags flags) {
    /**
     * Resolves the configuration. Unless {@code --state-members} is given, an existing store keeps
     * its members even if the saved setting is lower.
     */
    ClusterConfig config() throws IOException {
        var config = flags.resolve();
        int members = new StoreTopology(flags.directory()).recorded();
        return members > config.number(ClusterSetting.STATE_MEMBERS)
                        && !flags.has(ClusterSetting.STATE_MEMBERS)
                ? config.with(ClusterSetting.STATE_MEMBERS, members)
                : config;
    }

    /**
     * Returns the Pod network mode to publish, or null to keep the current one. In a multi-node
     * control plane only an explicit flag counts, because the saved mode may be outdated.
     */
    @Nullable PodNetworkMode podNetwork(ClusterConfig config) {
        var mode = config.get(ClusterSetting.POD_NETWORK);
        boolean applies =
                flags.has(ClusterSetting.POD_NETWORK)
                        || ControlPlaneConfig.read(flags.directory()) == null;
        return mode == null || !applies ? null : PodNetworkMode.parse(mode);
    }

    ClusterOptions options(ClusterConfig config) throws IOException {
        return RangeChoiceLock.OF_HOST.call(() -> choose(config));
    }

    private ClusterOptions choose(ClusterConfig config) throws IOException {
        var plane = ControlPlaneConfig.read(flags.directory());
        var store = EtcdOptions.endpoints(config);
        var networks = ClusterNetworkSelector.onThisHost(flags.directory(), config);
        var engine =
                plane == null
                        ? networks.engine()
                        : engine(config.get(ClusterSetting.ENGINE), plane);
        networks.requirePodRange(engine);
        var options =
                new ClusterOptions(
                        flags.directory(),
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
                        flags.directory(),
                        engine,
                        place -> {
                            EmbeddedEngine.usePodRange(place, pods);
                            return pods;
                        });
        ClusterNetworkSelector.requireSupport(
                chosen, ServiceCidrAllocator.of(flags.directory()).savedFamily(), true);
        if (!chosen.podRange().equals(pods)) {
            throw new UserException(
                    "Docker's Pod CIDR is %s, but the cluster's is %s: use --engine embedded"
                            .formatted(chosen.podRange(), pods));
        }
        return chosen;
    }
}
