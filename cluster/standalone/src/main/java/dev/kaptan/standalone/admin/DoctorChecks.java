package dev.kaptan.standalone.admin;

import dev.kaptan.linux.Rootless;
import dev.kaptan.linux.UserNamespace;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.service.NativeImage;
import dev.kaptan.standalone.config.AdvertiseAddressChecker;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.config.ListenPortChecker;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.DockerEndpointFinder;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.platform.DoctorReportPrinter;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.platform.UserDirectories;
import dev.kaptan.standalone.platform.rootless.ClusterNamespaces;
import dev.kaptan.standalone.platform.rootless.Uplink;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.install.AotCache;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The checks of {@code kaptan doctor}. */
public record DoctorChecks(
        ClusterHandle cluster, DoctorReportPrinter diagnosis, Map<String, String> environment) {

    private static final Path DOCKER_SOCKET = Path.of(DockerSettings.DEFAULT_SOCKET);
    private static final long MIN_FREE_BYTES = 1L << 30;
    private static final int EVICTION_PERCENT = 90;

    /** Runs all checks that apply to the host. */
    public void checkHost() throws IOException, InterruptedException {
        diagnosis.ok(
                NativeImage.ACTIVE
                        ? "Native executable at " + cluster.installation().executable()
                        : "Java "
                                + Runtime.version().feature()
                                + " at "
                                + System.getProperty("java.home"));
        new AotCache(cluster.installation()).check(diagnosis);
        checkEngine();
        checkDisk();
        var layout = cluster.layout();
        Platform.current()
                .checkHost(
                        diagnosis,
                        cluster.isSimulated(),
                        !layout.podUids().isEmpty(),
                        layout.engine().resolve("tools"));
        checkClock();
        checkProxy();
        checkAdvertiseAddress();
    }

    /** A running cluster stays Ready when the host loses the address, but exec and logs fail. */
    private void checkAdvertiseAddress() throws IOException {
        var config = new ConfigFile(cluster.directory()).readIfMarked();
        AdvertiseAddressChecker.problem(config.get(ClusterSetting.APISERVER_ADVERTISE_ADDRESS))
                .ifPresent(diagnosis::problem);
    }

    private void checkEngine() throws InterruptedException {
        var platform = Platform.current();
        var dockerHost =
                cluster.isSimulated()
                        ? null
                        : new DockerEndpointFinder(
                                        environment, UserDirectories.home(), DOCKER_SOCKET)
                                .find();
        if (cluster.isSimulated()) {
            diagnosis.ok("the containers of this cluster are simulated: it needs no engine");
        } else if (NodeContainerEnvironment.isPresent()) {
            diagnosis.ok("the cluster runs in a container, with its embedded engine");
        } else if (Rootless.isEntered()) {
            checkRootless();
            unusedDocker(cluster).ifPresent(diagnosis::note);
        } else if (dockerHost != null) {
            diagnosis.note("DOCKER_HOST or the Docker context selects the engine at " + dockerHost);
        } else if (EngineSelector.acceptsConnections(DOCKER_SOCKET)) {
            diagnosis.ok("Docker engine at " + DOCKER_SOCKET);
        } else if (Files.exists(DOCKER_SOCKET) && !Files.isWritable(DOCKER_SOCKET)) {
            diagnosis.problem(
                    "you have no access to the Docker engine: sudo usermod -aG docker "
                            + System.getProperty("user.name")
                            + ", then log in again");
        } else if (platform.isRoot()
                && platform.isContainerHost()
                && cluster.dockerHost() == null) {
            diagnosis.ok("no Docker engine: Kaptan uses its embedded engine");
        } else if (Files.exists(DOCKER_SOCKET) || cluster.dockerHost() != null) {
            diagnosis.problem(
                    "the Docker engine does not respond at " + DOCKER_SOCKET + ": start it");
        } else {
            diagnosis.problem(
                    "no container engine: install Docker, or use %s --engine simulated%s"
                            .formatted(
                                    cluster.command("up"),
                                    platform.isContainerHost() ? namespaceProblem() : ""));
        }
    }

    /** Returns advice for a user without root whose cluster does not use the host's Docker. */
    public static Optional<String> unusedDocker(ClusterHandle cluster) {
        if (!Rootless.isEntered()
                || !Files.exists(DOCKER_SOCKET)
                || EngineSelector.acceptsConnections(DOCKER_SOCKET)) {
            return Optional.empty();
        }
        return Optional.of(
                "Docker %s, so Pods do not get its images. To use it: %s, then %s and %s"
                        .formatted(
                                Files.isWritable(DOCKER_SOCKET)
                                        ? "does not respond"
                                        : "denies you access",
                                Files.isWritable(DOCKER_SOCKET)
                                        ? "start it"
                                        : "sudo usermod -aG docker $USER, log in again",
                                cluster.command("reset"),
                                cluster.command("up")));
    }

    private static String namespaceProblem() throws InterruptedException {
        try {
            ClusterNamespaces.create();
            return "";
        } catch (IOException denied) {
            return ". The embedded engine cannot run, because " + denied.getMessage();
        }
    }

    private void checkRootless() {
        diagnosis.ok("no root: Kaptan runs its embedded engine in a user namespace");
        if (UserNamespace.hasSingleId()) {
            diagnosis.note(
                    "you have no subordinate IDs, so only containers that run as root start: sudo apt-get install uidmap; if /etc/subuid does not list you, sudo usermod --add-subuids 1000000-1065535 --add-subgids 1000000-1065535 $USER; then %s and %s"
                            .formatted(cluster.command("down"), cluster.command("up")));
        }
        var problem = Uplink.deviceProblem();
        if (problem != null) {
            diagnosis.problem("images cannot be pulled, because " + problem);
        }
    }

    private void checkDisk() throws IOException {
        var existing = cluster.directory();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        var disk = existing.toFile();
        long free = disk.getUsableSpace();
        long used = disk.getTotalSpace() - disk.getFreeSpace();
        long percent = 100 * used / Math.max(1, used + free);
        var advice =
                NodeContainerEnvironment.isPresent()
                        ? ": free up space in the Docker engine, for example with docker system"
                                + " prune"
                        : ": free up space, or choose another --data-dir";
        if (free < MIN_FREE_BYTES) {
            diagnosis.problem(
                    "only %d MiB are free for %s%s"
                            .formatted(free >> 20, cluster.directory(), advice));
        } else if (percent >= EVICTION_PERCENT) {
            diagnosis.problem(
                    "the disk of %s is %d%% full, so nodes may report DiskPressure%s"
                            .formatted(cluster.directory(), percent, advice));
        } else {
            diagnosis.ok("%d GiB are free for %s".formatted(free >> 30, cluster.directory()));
        }
        if (!Files.isWritable(existing)) {
            diagnosis.problem(
                    existing + " is not writable: make it writable, or choose another --data-dir");
        }
    }

    private void checkClock() throws IOException {
        long limit = Instant.now().plusSeconds(60).toEpochMilli();
        for (var directory : List.of(cluster.layout().pki(), cluster.layout().run())) {
            for (var name : DataDirectoryLayout.children(directory)) {
                if (directory.resolve(name).toFile().lastModified() > limit) {
                    diagnosis.problem(
                            "the clock went backwards: %s was modified in the future. Set the clock, or certificates may not be valid yet"
                                    .formatted(directory.resolve(name)));
                    return;
                }
            }
        }
        diagnosis.ok("clock");
    }

    /**
     * Warns if a proxy is set and NO_PROXY lacks 127.0.0.1. Only Go clients, such as kubectl, skip
     * the proxy for loopback on their own.
     */
    private void checkProxy() {
        if (variable("HTTPS_PROXY").isEmpty()) {
            return;
        }
        var exceptions = variable("NO_PROXY");
        if (exceptions.matches("(.*,)?127\\.0\\.0\\.(1|0/8)(,.*)?|.*\\*.*")) {
            diagnosis.ok("all programs reach the cluster without your proxy");
        } else {
            diagnosis.note(
                    "curl and other clients, but not kubectl, would reach the cluster through your"
                            + " proxy: export NO_PROXY=127.0.0.1,localhost"
                            + (exceptions.isEmpty() ? "" : "," + exceptions));
        }
    }

    private String variable(String name) {
        return environment.getOrDefault(
                name, environment.getOrDefault(name.toLowerCase(Locale.ROOT), ""));
    }

    /** Checks the ports of a stopped cluster; null stands for the saved one. */
    public void checkPorts(@Nullable Integer port, @Nullable Integer statePort) throws IOException {
        var config = new ConfigFile(cluster.directory()).readIfMarked();
        var options =
                new ClusterOptions(
                        cluster.directory(),
                        Objects.requireNonNullElse(port, config.number(ClusterSetting.PORT)),
                        Objects.requireNonNullElse(
                                statePort, config.number(ClusterSetting.STATE_PORT)),
                        config.number(ClusterSetting.STATE_MEMBERS),
                        config.number(ClusterSetting.NODES),
                        new NodeEngine.Simulated(),
                        ServiceNetwork.DEFAULT,
                        EtcdOptions.endpoints(config));
        var problems = ListenPortChecker.problems(options);
        problems.forEach(diagnosis::problem);
        if (problems.isEmpty()) {
            diagnosis.ok(
                    "the ports that follow from --port %d and --state-port %d are free"
                            .formatted(options.port(), options.statePort()));
        }
    }
}
