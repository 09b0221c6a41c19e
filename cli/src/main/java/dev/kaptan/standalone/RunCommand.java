package dev.kaptan.standalone;

import dev.kaptan.network.machine.PodNetworkMode;
import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.Setting;
import dev.kaptan.standalone.join.ControlPlane;
import dev.kaptan.standalone.join.Invitation;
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
final class RunCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (Invitation.isHalfKept(dataDirectory)) {
            throw new IllegalArgumentException(
                    "joining the control plane was interrupted: say ./kaptan join once more, or"
                            + " ./kaptan reset");
        }
        ManifestChoice.requireFolder(ConfigFlags.given(spec).get(Setting.MANIFESTS));
        var config = config();
        var mode = podNetwork(config);
        var removal = NodeRemoval.of(options(config));
        try (var start = new ClusterStart(dataDirectory, config, mode)) {
            start.run(removal);
        }
        return 0;
    }

    /** A store that has grown or was restored keeps its members, whatever is stored. */
    private ClusterConfig config() throws IOException {
        var config = ConfigFlags.resolve(spec, dataDirectory, EnumSet.allOf(Setting.class));
        int members = new StoreSize(dataDirectory).recorded();
        return members > config.number(Setting.STATE_MEMBERS) && !isGiven(Setting.STATE_MEMBERS)
                ? config.with(Setting.STATE_MEMBERS, members)
                : config;
    }

    private boolean isGiven(Setting setting) {
        return ConfigFlags.given(spec).containsKey(setting);
    }

    /** In a control plane of several hosts, another host may have changed the mode since. */
    private @Nullable PodNetworkMode podNetwork(ClusterConfig config) {
        var mode = config.get(Setting.POD_NETWORK);
        boolean applies = isGiven(Setting.POD_NETWORK) || ControlPlane.read(dataDirectory) == null;
        return mode == null || !applies ? null : PodNetworkMode.parse(mode);
    }

    private ClusterOptions options(ClusterConfig config) throws IOException {
        var plane = ControlPlane.read(dataDirectory);
        var store = EtcdOptions.endpoints(config);
        var options =
                new ClusterOptions(
                        dataDirectory,
                        config.number(Setting.PORT),
                        config.number(Setting.STATE_PORT),
                        config.number(Setting.STATE_MEMBERS),
                        config.number(Setting.NODES),
                        engine(config.get(Setting.ENGINE), plane),
                        ServiceNetworkChoice.of(dataDirectory).choose(store),
                        store,
                        address(config.get(Setting.APISERVER_ADVERTISE_ADDRESS), plane),
                        plane,
                        Boolean.parseBoolean(config.get(Setting.ALLOW_EXTERNAL_TRAFFIC)));
        requireOwn(options.advertiseAddress());
        return options;
    }

    /** The other machines know this one by its address, so that no start has to name it again. */
    private static @Nullable String address(
            @Nullable String advertiseAddress, @Nullable ControlPlane plane) {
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
    private NodeEngine engine(@Nullable String engine, @Nullable ControlPlane plane) {
        if (plane == null) {
            return EngineChoice.of(dataDirectory, engine);
        }
        var pods = Cidr.parse(plane.podRange());
        var chosen =
                EngineChoice.of(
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
    static void announce(ClusterOptions options, StoreEndpoints store, String text)
            throws IOException {
        Files.createDirectories(options.dataDirectory().resolve("run"));
        new StoreFile(options.dataDirectory()).write(store);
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
