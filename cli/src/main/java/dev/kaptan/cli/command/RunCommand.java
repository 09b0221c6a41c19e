package dev.kaptan.cli.command;

import dev.kaptan.cli.cluster.ManifestsOption;
import dev.kaptan.cli.cluster.NodeRemoval;
import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.config.ConfigFlags;
import dev.kaptan.cli.config.EtcdOptions;
import dev.kaptan.cli.config.ServiceCidrAllocator;
import dev.kaptan.cli.config.StoreMembersFile;
import dev.kaptan.cli.datadir.ClusterConfig;
import dev.kaptan.cli.datadir.ClusterSetting;
import dev.kaptan.cli.engine.EngineSelector;
import dev.kaptan.cli.engine.NodeEngine;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.join.ControlPlaneJoinData;
import dev.kaptan.cli.store.StoreEndpointsFile;
import dev.kaptan.network.route.PodNetworkMode;
import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumSet;
import java.util.concurrent.Callable;

/** Runs the cluster in the foreground until it is told to stop. */
@Command(
        name = "run",
        description = "Runs the whole cluster until TERM or INT",
        modelTransformer = ConfigFlags.class)
public final class RunCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (ControlPlaneJoinData.isHalfKept(dataDirectory)) {
            throw new IllegalArgumentException(
                    "joining the control plane was interrupted: say ./kaptan join once more, or"
                            + " ./kaptan reset");
        }
        ManifestsOption.requireFolder(ConfigFlags.given(spec).get(ClusterSetting.MANIFESTS));
        var config = config();
        var mode = podNetwork(config);
        var removal = NodeRemoval.of(options(config));
        try (var start = new ClusterRunner(dataDirectory, config, mode)) {
            start.run(removal);
        }
        return 0;
    }

    /** A store that has grown or was restored keeps its members, whatever is stored. */
    private ClusterConfig config() throws IOException {
        var config = ConfigFlags.resolve(spec, dataDirectory, EnumSet.allOf(ClusterSetting.class));
        int members = new StoreMembersFile(dataDirectory).recorded();
        return members > config.number(ClusterSetting.STATE_MEMBERS) && !isGiven(ClusterSetting.STATE_MEMBERS)
                ? config.with(ClusterSetting.STATE_MEMBERS, members)
                : config;
    }

    private boolean isGiven(ClusterSetting setting) {
        return ConfigFlags.given(spec).containsKey(setting);
    }

    /** In a control plane of several hosts, another host may have changed the mode since. */
    private @Nullable PodNetworkMode podNetwork(ClusterConfig config) {
        var mode = config.get(ClusterSetting.POD_NETWORK);
        boolean applies = isGiven(ClusterSetting.POD_NETWORK) || ControlPlaneConfig.read(dataDirectory) == null;
        return mode == null || !applies ? null : PodNetworkMode.parse(mode);
    }

    private ClusterOptions options(ClusterConfig config) throws IOException {
        var plane = ControlPlaneConfig.read(dataDirectory);
        var store = EtcdOptions.endpoints(config);
        var options =
                new ClusterOptions(
                        dataDirectory,
                        config.number(ClusterSetting.PORT),
                        config.number(ClusterSetting.STATE_PORT),
                        config.number(ClusterSetting.STATE_MEMBERS),
                        config.number(ClusterSetting.NODES),
                        engine(config.get(ClusterSetting.ENGINE), plane),
                        ServiceCidrAllocator.of(dataDirectory).choose(store),
                        store,
                        address(config.get(ClusterSetting.APISERVER_ADVERTISE_ADDRESS), plane),
                        plane,
                        Boolean.parseBoolean(config.get(ClusterSetting.ALLOW_EXTERNAL_TRAFFIC)));
        requireOwn(options.advertiseAddress());
        return options;
    }

    /** The other machines know this one by its address, so that no start has to name it again. */
    private static @Nullable String address(
            @Nullable String advertiseAddress, @Nullable ControlPlaneConfig plane) {
        if (plane == null) {
            return advertiseAddress;
        }
        if (advertiseAddress != null && !advertiseAddress.equals(plane.address())) {
            throw new IllegalArgumentException(
                    "the other machines of the control plane know this one by the address %s, not %s: say --apiserver-advertise-address none"
                            .formatted(plane.address(), advertiseAddress));
        }
        return plane.address();
    }

    /** All machines of a control plane give nodes their Pods' addresses, from the same range. */
    private NodeEngine engine(@Nullable String engine, @Nullable ControlPlaneConfig plane) {
        if (plane == null) {
            return EngineSelector.of(dataDirectory, engine);
        }
        var pods = Cidr.parse(plane.podRange());
        var chosen =
                EngineSelector.of(
                        dataDirectory,
                        engine,
                        place -> {
                            EmbeddedEngine.usePodRange(place, pods);
                            return pods;
                        });
        if (!chosen.podRange().equals(pods)) {
            throw new IllegalArgumentException(
                    "Docker's Pods have addresses in %s, those of the cluster in %s: say --engine embedded"
                            .formatted(chosen.podRange(), pods));
        }
        return chosen;
    }

    private static void requireOwn(@Nullable String address) throws IOException {
        if (address != null
                && NetworkInterface.getByInetAddress(InetAddress.getByName(address)) == null) {
            throw new IllegalArgumentException(
                    "--apiserver-advertise-address: this machine does not have the address "
                            + address
                            + "; the command ip address lists those that it has, and"
                            + " --apiserver-advertise-address none goes back to loopback");
        }
    }

    /**
     * Tells the launcher, which waits for {@code run/ready}, and later commands where the store
     * listens. The file appears whole.
     */
    public static void announce(ClusterOptions options, StoreEndpoints store, String text)
            throws IOException {
        Files.createDirectories(options.dataDirectory().resolve("run"));
        new StoreEndpointsFile(options.dataDirectory()).write(store);
        announce(options.dataDirectory(), text);
    }

    /** Tells the launcher alone. */
    static void announce(Path dataDirectory, String text) throws IOException {
        var run = Files.createDirectories(dataDirectory.resolve("run"));
        var scratch = run.resolve("ready.new");
        Files.writeString(scratch, text);
        Files.move(scratch, run.resolve("ready"), StandardCopyOption.REPLACE_EXISTING);
        System.out.print(text);
    }
}
