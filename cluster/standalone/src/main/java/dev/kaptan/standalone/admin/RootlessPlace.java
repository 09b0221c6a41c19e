package dev.kaptan.standalone.admin;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.linux.Rootless;
import dev.kaptan.linux.SingleIdFilter;
import dev.kaptan.linux.UserNamespace;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.platform.rootless.ClusterNamespaces;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.RootlessHost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * An ordinary user's cluster on Linux. If it needs the embedded engine, its commands run again in
 * its namespaces, where the user is root and owns the files of all Pods (ADR 134).
 */
final class RootlessPlace extends HostPlace {
    private final RootlessHost host;

    RootlessPlace(ClusterHandle cluster) {
        super(cluster);
        host = new RootlessHost(cluster.layout());
    }

    static boolean appliesTo(ClusterHandle cluster) {
        return Platform.current().isContainerHost()
                && (!Platform.current().isRoot()
                        || Rootless.isEntered()
                        || new RootlessHost(cluster.layout()).isUsed());
    }

    @Override
    public OptionalInt forward(PendingCommand command) throws IOException, InterruptedException {
        switch (command.need()) {
            case OWN_FILES, BOOT_SERVICE, EXTERNAL_STORE -> {}
            case OTHER_HOSTS -> {
                if (host.isUsed()) {
                    throw new UserException(
                            command.name()
                                    + " does not apply to a cluster without root: it cannot have"
                                    + " other hosts");
                }
            }
            case START, NODE_FILES -> enter(command, false, false);
            case NODES -> enter(command, true, false);
            case DIAGNOSIS, STOP, REMOVE -> enter(command, true, true);
        }
        return OptionalInt.empty();
    }

    /**
     * Returns only if the command must run in this process.
     *
     * @param recovers whether the command must work although the user has lost IDs
     */
    private void enter(PendingCommand command, boolean onClusterNetwork, boolean recovers)
            throws IOException, InterruptedException {
        if (Rootless.isEntered()) {
            if (!recovers) {
                host.requireSameIds();
            }
            if (UserNamespace.hasSingleId()) {
                SingleIdFilter.install();
            }
        } else if (Platform.current().isRoot()) {
            if (command.need() != ClusterAccess.Need.REMOVE) {
                throw new UserException(
                        "the cluster in %s runs without root: run this as %s"
                                .formatted(
                                        cluster.directory(),
                                        Files.getOwner(cluster.directory()).getName()));
            }
        } else if (needsNamespaces(command)) {
            execute(command, onClusterNetwork);
        }
    }

    private boolean needsNamespaces(PendingCommand command) throws IOException {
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
            var engine = command.engine();
            if (engine == null) {
                engine = new ConfigFile(directory).readIfMarked().get(ClusterSetting.ENGINE);
            }
            return EngineSelector.prefersEmbedded(
                    directory, ClusterConfig.NONE.equals(engine) ? null : engine);
        } catch (IllegalArgumentException | StartupException damaged) {
            return host.isUsed(); // the command reports or repairs it
        }
    }

    private void execute(PendingCommand command, boolean onClusterNetwork)
            throws IOException, InterruptedException {
        var line =
                Stream.concat(
                                cluster.installation().launcher().stream(),
                                command.arguments().stream())
                        .toList();
        var running = ClusterNamespaces.of(cluster.processes());
        if (running.isPresent()) {
            running.get().execute(line, onClusterNetwork);
        }
        try {
            ClusterNamespaces.create().execute(line, false);
        } catch (IOException denied) {
            if (command.need() == ClusterAccess.Need.START) {
                throw new IOException(
                        "no Docker engine is available to you, and %s. %s --engine simulated needs neither"
                                .formatted(denied.getMessage(), cluster.command("up")),
                        denied);
            }
        }
    }

    @Override
    void release() throws IOException, InterruptedException {
        host.release();
    }
}
