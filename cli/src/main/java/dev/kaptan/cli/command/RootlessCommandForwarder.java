package dev.kaptan.cli.command;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.linux.Rootless;
import dev.kaptan.linux.SingleIdFilter;
import dev.kaptan.linux.UserNamespace;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.platform.rootless.ClusterNamespaces;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.RootlessHost;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs a command again in the namespaces of its cluster, if an ordinary user needs the embedded
 * engine for it (ADR 119). There, the user is root and owns the files of all Pods.
 */
record RootlessCommandForwarder(Invocation invocation) {
    private static final Set<String> STARTING = Set.of("up", "restart");

    /** These start the supervisor, choose ports or download, so they stay on the host's network. */
    static final Set<String> ON_HOST_NETWORK = Set.of("up", "restart", "restore", "engine");

    /** The other commands use only the API and the user's own files. */
    static final Set<String> ON_CLUSTER_NETWORK =
            Set.of(
                    "backup",
                    "certificates",
                    "check",
                    "doctor",
                    "down",
                    "image",
                    "pause",
                    "reset",
                    "resume",
                    "secrets",
                    "snapshot",
                    "status");

    private static final Set<String> FOR_OTHER_HOSTS = Set.of("init", "join", "token");

    /** These must work whatever has happened to the host. */
    private static final Set<String> FOR_RECOVERY = Set.of("doctor", "down", "reset", "status");

    /** Returns only if the command must run in this process. */
    void forward() throws IOException, InterruptedException {
        var command = invocation.command();
        if (!Platform.current().isContainerHost()
                || Stream.of(ON_HOST_NETWORK, ON_CLUSTER_NETWORK, FOR_OTHER_HOSTS)
                        .noneMatch(each -> each.contains(command))
                || !invocation.usesCluster()) {
            return;
        }
        var cluster = invocation.cluster();
        var host = new RootlessHost(cluster.layout());
        if (Rootless.isEntered()) {
            if (!FOR_RECOVERY.contains(command)) {
                host.requireSameIds();
            }
            if (UserNamespace.hasSingleId()) {
                SingleIdFilter.install();
            }
        } else if (Platform.current().isRoot() || FOR_OTHER_HOSTS.contains(command)) {
            if (host.isUsed() && !command.equals("reset")) {
                throw unsupported(cluster);
            }
        } else if (needsNamespaces(cluster)) {
            enter(cluster);
        }
    }

    private UserException unsupported(ClusterHandle cluster) throws IOException {
        return new UserException(
                FOR_OTHER_HOSTS.contains(invocation.command())
                        ? invocation.command()
                                + " does not apply to a cluster without root: it cannot have other"
                                + " hosts"
                        : "the cluster in %s runs without root: run this as %s"
                                .formatted(
                                        cluster.directory(),
                                        Files.getOwner(cluster.directory()).getName()));
    }

    private boolean needsNamespaces(ClusterHandle cluster) throws IOException {
        var directory = cluster.directory();
        // In the namespaces, a directory that the user may not create could succeed, in memory.
        var existing =
                Stream.iterate(directory, Path::getParent)
                        .filter(Files::exists)
                        .findFirst()
                        .orElseThrow();
        if (cluster.isJoinedNode() || !Files.isWritable(existing)) {
            return false;
        }
        try {
            return EngineSelector.prefersEmbedded(directory, requestedEngine(cluster));
        } catch (IllegalArgumentException | StartupException damaged) {
            return new RootlessHost(cluster.layout()).isUsed(); // the command reports or repairs it
        }
    }

    private @Nullable String requestedEngine(ClusterHandle cluster) throws IOException {
        var flag =
                STARTING.contains(invocation.command())
                        ? invocation.value(ClusterSetting.ENGINE.flag())
                        : null;
        if (flag != null) {
            return flag.equals(ClusterConfig.NONE) ? null : flag;
        }
        return invocation.instance() instanceof UpCommand up && up.clonesSimulatedCluster()
                ? ClusterMetadata.SIMULATED
                : new ConfigFile(cluster.directory()).readIfMarked().get(ClusterSetting.ENGINE);
    }

    private void enter(ClusterHandle cluster) throws IOException, InterruptedException {
        var command = invocation.command();
        var line =
                Stream.concat(
                                cluster.installation().launcher().stream(),
                                invocation.arguments().stream())
                        .toList();
        var running = ClusterNamespaces.of(cluster.processes());
        if (running.isPresent()) {
            running.get().execute(line, ON_CLUSTER_NETWORK.contains(command));
        }
        try {
            ClusterNamespaces.create().execute(line, false);
        } catch (IOException denied) {
            if (STARTING.contains(command)) {
                throw new IOException(
                        "no Docker engine is available to you, and %s. %s --engine simulated needs neither"
                                .formatted(denied.getMessage(), cluster.command("up")),
                        denied);
            }
        }
    }
}
