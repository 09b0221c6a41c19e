package dev.kaptan.standalone;

import dev.kaptan.network.machine.PodNetworkMode;
import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.join.ControlPlane;
import dev.kaptan.standalone.join.Invitation;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs the cluster in the foreground until it is told to stop. */
@Command(name = "run", description = "Runs the whole cluster until TERM or INT")
final class RunCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private @Nullable Path dataDirectory;

    @Option(names = "--port", defaultValue = "" + ClusterOptions.DEFAULT_PORT)
    private int port;

    @Option(names = "--state-port", defaultValue = "" + ClusterOptions.DEFAULT_STATE_PORT)
    private int statePort;

    @Option(names = "--state-members", defaultValue = "1")
    private int stateMembers;

    @Option(names = "--nodes", defaultValue = "1")
    private int nodes;

    @Option(names = "--engine")
    private @Nullable String engine;

    @Option(names = "--apiserver-advertise-address")
    private @Nullable String advertiseAddress;

    @Option(names = "--pod-network")
    private @Nullable String podNetwork;

    @Option(names = "--manifests")
    private @Nullable String manifests;

    @Mixin private EtcdOptions etcd = new EtcdOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (dataDirectory == null) {
            throw new IllegalArgumentException("--data-dir is missing");
        }
        if (Invitation.isHalfKept(dataDirectory)) {
            throw new IllegalArgumentException(
                    "joining the control plane was interrupted: say ./kaptan join once more, or"
                            + " ./kaptan reset");
        }
        var mode = podNetwork == null ? null : PodNetworkMode.parse(podNetwork);
        var plane = ControlPlane.read(dataDirectory);
        var store = etcd.endpoints();
        var options =
                new ClusterOptions(
                        dataDirectory,
                        port,
                        statePort,
                        stateMembers,
                        nodes,
                        engine(dataDirectory, plane),
                        ServiceNetworkChoice.of(dataDirectory).choose(store),
                        store,
                        address(plane),
                        plane);
        requireOwn(options.advertiseAddress());
        var choice = new ManifestChoice(options.dataDirectory());
        var announced = new AtomicBoolean();
        try (var keeper = choice.keeper(manifests)) {
            new ClusterProcess(options)
                    .run((pki, readiness) -> {
                        if (keeper != null) {
                            keeper.start();
                        }
                        if (!announced.getAndSet(true)) { // not again after a snapshot
                            announce(
                                    options,
                                    options.store(pki),
                                    readiness.describe(options)
                                            + PodNetworkChoice.tell(pki, mode)
                                            + EngineCommand.notice(options.dataDirectory())
                                            + choice.describe()
                                            + PageLink.describe(pki.kubeconfig("kubeconfig")));
                        }
                    });
        }
        return 0;
    }

    /** The other machines know this one by its address, so that no start has to name it again. */
    private @Nullable String address(@Nullable ControlPlane plane) {
        if (plane == null) {
            return advertiseAddress;
        }
        if (advertiseAddress != null && !advertiseAddress.equals(plane.address())) {
            throw new IllegalArgumentException(
                    "the other machines of the control plane know this one by the address %s, not %s: leave --apiserver-advertise-address away"
                            .formatted(plane.address(), advertiseAddress));
        }
        return plane.address();
    }

    /** All machines of a control plane give nodes their Pods' addresses, from the same range. */
    private NodeEngine engine(Path directory, @Nullable ControlPlane plane) {
        if (plane == null) {
            return EngineChoice.of(directory, engine);
        }
        var pods = Cidr.parse(plane.podRange());
        var chosen =
                EngineChoice.of(
                        directory,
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
                            + "; the command ip address lists those that it has");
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
