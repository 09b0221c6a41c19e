package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.KaptanLauncher;
import dev.kaptan.benchmarks.process.ServiceImage;
import dev.kaptan.helpers.text.ShellQuoting;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * The control planes of the selected sides in a temporary directory, with the same kinds of keys.
 */
final class ControlPlanes implements AutoCloseable {

    static final int PORTS_PER_SERVER = 100;

    /** A control plane and the kubeconfig that it has while it runs. */
    record ControlPlane(ServerUnderTest server, Path kubeconfig) {

        RunningCluster start() throws IOException, InterruptedException {
            return new RunningCluster(server, server.start(), kubeconfig);
        }

        /** Runs the workload on a cluster, which is deleted afterwards. */
        <T> T measure(Workload<T> workload) throws IOException, InterruptedException {
            try (var cluster = start()) {
                return workload.run(cluster);
            } finally {
                server.reset();
            }
        }
    }

    @FunctionalInterface
    interface Workload<T> {
        T run(RunningCluster cluster) throws IOException, InterruptedException;
    }

    /** Work on the objects of one round, which have the given name. */
    @FunctionalInterface
    interface Step {
        void run(RunningCluster cluster, String name) throws IOException, InterruptedException;
    }

    private final Path directory;
    private final int rounds;
    private final ControlPlane issuer;
    private final List<Side> sides;
    private final List<ControlPlane> all = new ArrayList<>();
    private final Thread onInterrupt = new Thread(this::delete);

    /** Describes clusters that run no containers. */
    ControlPlanes(ControlPlaneOptions options) throws IOException, InterruptedException {
        this(options, "simulated", upstream -> upstream, null);
    }

    /**
     * @param engine that of Kaptan's clusters
     * @param withNode adds the counterpart of that engine to upstream's control plane
     * @param user who runs Kaptan's clusters; null for the current user
     */
    ControlPlanes(
            ControlPlaneOptions options,
            String engine,
            Function<UpstreamControlPlane, ServerUnderTest> withNode,
            @Nullable String user)
            throws IOException, InterruptedException {
        sides = options.selection.sides();
        if (sides.contains(Side.KUBERNETES) || sides.contains(Side.SERVICES_ON_ETCD)) {
            options.requirePrograms();
        }
        directory = Files.createTempDirectory("kaptan-benchmark");
        rounds = options.rounds;
        var certificates = directory.resolve("certificates");
        int lastPort = options.port + (sides.size() - 1) * PORTS_PER_SERVER;
        issuer = kaptan(options.selection.issuer(), certificates, lastPort, "simulated");
        for (var side : sides) {
            var data = directory.resolve(side.name().toLowerCase(Locale.ROOT));
            int port = options.port + all.size() * PORTS_PER_SERVER;
            all.add(
                    switch (side) {
                        case KUBERNETES ->
                                new ControlPlane(
                                        withNode.apply(
                                                new UpstreamControlPlane(
                                                        upstream(options, certificates, data, port),
                                                        options.kubernetes,
                                                        certificates)),
                                        issuer.kubeconfig());
                        case SERVICES, SERVICES_ON_ETCD -> {
                            var keys = directory.resolve("keys-" + port);
                            yield new ControlPlane(
                                    new SeparateServices(
                                            ServiceImage.trained(),
                                            upstream(options, keys, data, port),
                                            side == Side.SERVICES_ON_ETCD),
                                    keys.resolve("kubeconfig"));
                        }
                        case JVM, NATIVE, BASELINE ->
                                kaptan(
                                        user == null
                                                ? options.selection.command(side)
                                                : commandOf(user, options.selection.command(side)),
                                        data,
                                        port,
                                        engine);
                    });
        }
        Runtime.getRuntime().addShutdownHook(onInterrupt);
    }

    /**
     * Gives the directory to a user as a home, and returns a script that runs a command as that
     * user.
     */
    private Path commandOf(String user, Path command) throws IOException {
        Files.setOwner(
                directory,
                directory
                        .getFileSystem()
                        .getUserPrincipalLookupService()
                        .lookupPrincipalByName(user));
        var script =
                Files.createTempFile(
                        directory,
                        "kaptan",
                        ".sh",
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
        return Files.writeString(
                script,
                """
                #!/bin/sh
                exec setpriv --reuid=%1$s --regid="$(id -g %1$s)" --clear-groups env -C / HOME=%2$s %3$s "$@"
                """
                        .formatted(
                                ShellQuoting.quote(user),
                                ShellQuoting.quote(directory.toString()),
                                ShellQuoting.quote(command.toAbsolutePath().toString())));
    }

    private static UpstreamServer upstream(
            ControlPlaneOptions options, Path certificates, Path data, int port) {
        return new UpstreamServer(
                options.kubernetes.resolve("kube-apiserver"),
                options.etcd,
                certificates,
                data,
                port);
    }

    static ControlPlane kaptan(Path script, Path data, int port, String engine) {
        var launcher = new KaptanLauncher(script, data, port, port + PORTS_PER_SERVER / 2);
        return new ControlPlane(new KaptanServer(launcher, engine), data.resolve("kubeconfig"));
    }

    /**
     * Creates upstream's keys by starting another cluster, and warms up this JVM on it. Otherwise
     * the control plane that is measured first would share its CPU with this JVM's compiler.
     */
    void prepare(Workload<?> warmUp) throws IOException, InterruptedException {
        try (var cluster = issuer.start()) {
            warmUp.run(cluster);
        } finally {
            issuer.server().stop();
        }
    }

    List<Side> sides() {
        return sides;
    }

    /** Returns a control plane for each of {@link #sides}. */
    List<ControlPlane> all() {
        return all;
    }

    Path directory() {
        return directory;
    }

    /** Runs the workload on a new cluster of each kind in turn, once per round. */
    <T> AlternatingRounds<T> onNewClusters(String what, Workload<T> workload)
            throws IOException, InterruptedException {
        return AlternatingRounds.of(
                what, all.size(), 0, rounds, (server, _) -> all.get(server).measure(workload));
    }

    /**
     * Measures the seconds from the start of an existing cluster until the workload ends. A first,
     * unmeasured round creates the clusters.
     *
     * @param cleanUp runs after each measurement, before the cluster stops
     */
    AlternatingRounds<Double> restarts(String what, Step workload, Step cleanUp)
            throws IOException, InterruptedException {
        var seconds =
                AlternatingRounds.of(
                        what,
                        all.size(),
                        1,
                        rounds,
                        (server, round) ->
                                restart(all.get(server), "round-" + round, workload, cleanUp));
        reset();
        return seconds;
    }

    private static double restart(ControlPlane plane, String name, Step workload, Step cleanUp)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        try (var cluster = plane.start()) {
            workload.run(cluster, name);
            double seconds = RunningCluster.secondsSince(begin);
            cleanUp.run(cluster, name);
            return seconds;
        } finally {
            plane.server().stop();
        }
    }

    void reset() throws IOException, InterruptedException {
        for (var plane : all) {
            plane.server().reset();
        }
    }

    private void delete() {
        try {
            issuer.server().stop();
            reset();
            DirectoryDeleter.delete(directory);
        } catch (IOException | InterruptedException | IllegalStateException e) {
            System.err.println("cannot clean up " + directory + ": " + e);
        }
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(onInterrupt);
        delete();
    }
}
