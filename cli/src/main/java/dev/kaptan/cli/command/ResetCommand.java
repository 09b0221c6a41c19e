package dev.kaptan.cli.command;

import dev.kaptan.agent.volume.SafeTreeRemover;
import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.DockerRuntime;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.CommandErrors;
import dev.kaptan.standalone.admin.container.ContainerCluster;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;
import dev.kaptan.standalone.run.LeftoverServiceRulesCleaner;
import dev.kaptan.standalone.run.LocalStoreMemberRemover;
import dev.kaptan.standalone.snapshot.BackupArchive;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterStopper;
import dev.kaptan.standalone.supervisor.RootlessHost;
import dev.kaptan.standalone.supervisor.install.CacheTrainer;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;

/** Stops a cluster and removes its containers, network rules and files, and nothing else. */
@Command(
        name = "reset",
        description = {
            "Stop a cluster and delete its data and its containers.",
            "Files that Kaptan did not create are kept."
        },
        footer = {"  kaptan reset", "  kaptan reset --name staging"})
public final class ResetCommand implements Callable<Integer> {

    private static final Duration LEAVE_TIMEOUT = Duration.ofMinutes(1);

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Option(
            names = "--force",
            description =
                    "Go on if the other control plane nodes, or the engine of the cluster's"
                            + " container, are permanently gone")
    private boolean force;

    @Option(names = "--engine", hidden = true)
    private @Nullable String engine;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var cluster = selector.cluster();
        new CacheTrainer(cluster.installation()).stopBackground();
        var dataDirectory = cluster.directory();
        if (!force) {
            // Remove the local store member before stopping it, because the quorum may need its
            // vote.
            new LocalStoreMemberRemover(dataDirectory, LEAVE_TIMEOUT).leave();
        }
        cluster.bootService().uninstall();
        new ClusterStopper(cluster).stop(System.out::println);
        if (!DataDirectoryMarker.claimExisting(dataDirectory)) {
            System.out.println("There is no cluster in " + dataDirectory + ".");
            return 0;
        }
        try (var held = DataDirectory.open(dataDirectory)) {
            var outerEngine = cluster.outerEngine();
            if (outerEngine == null) {
                removeFromHost(dataDirectory);
                new RootlessHost(cluster.layout()).release();
            } else {
                removeContainer(cluster, outerEngine);
            }
            removeFromUserKubeconfig(cluster);
            BackupArchive.discardAbandoned(dataDirectory);
            SafeTreeRemover.remove(dataDirectory, "snapshots"); // their volumes may be very deep
            var kept = new DataDirectoryLayout(dataDirectory).delete(FileTrees::delete);
            System.out.println(
                    kept.isEmpty()
                            ? "Removed everything in %s.".formatted(dataDirectory)
                            : "Removed the cluster in %s. Kept your own files: %s"
                                    .formatted(dataDirectory, String.join(" ", kept)));
        } catch (AccessDeniedException e) {
            throw new IOException(
                    "no permission to delete " + e.getFile() + ": run this as root", e);
        }
        return 0;
    }

    /** Removes the cluster from the user's kubeconfig; a failure does not stop the reset. */
    private static void removeFromUserKubeconfig(ClusterHandle cluster) {
        var kubeconfig = KubeconfigCommand.userKubeconfig();
        try {
            if (kubeconfig.remove(cluster.layout())) {
                System.out.println("Removed the cluster from " + kubeconfig.file() + ".");
            }
        } catch (IOException | IllegalArgumentException e) {
            CommandErrors.print(e);
        }
    }

    private void removeContainer(ClusterHandle cluster, String engine)
            throws IOException, InterruptedException {
        try (var container = new ContainerCluster(cluster, engine)) {
            try {
                container.remove();
            } catch (ContainerRuntimeException e) {
                if (!force) {
                    throw new IOException(
                            e.getMessage() + ". If that engine is gone, add --force", e);
                }
                System.err.println(
                        "kaptan: the container, volume and network "
                                + container.containerName()
                                + " were not removed: "
                                + e.getMessage());
            }
        }
    }

    private void removeFromHost(Path dataDirectory) throws IOException, InterruptedException {
        var chosen = EngineSelector.forRemoval(dataDirectory, engine);
        var nodes = StoppedNodeCleaner.allIn(dataDirectory);
        if (chosen instanceof NodeEngine.Docker) { // an embedded engine is removed as a whole
            StoppedNodeCleaner.removeFrom(chosen, nodes);
        }
        var services = ServiceCidrAllocator.of(dataDirectory);
        var ranges = services.release();
        if (chosen instanceof NodeEngine.Docker docker
                && (services.isLast()
                        || !docker.network().equals(NodeEngine.Docker.SHARED_NETWORK))) {
            removeNetwork(docker);
        }
        new LeftoverServiceRulesCleaner(dataDirectory, ranges).remove(chosen);
        var own = EngineSelector.directory(dataDirectory);
        if (chosen instanceof NodeEngine.Embedded || Files.exists(own)) {
            EmbeddedEngine.remove(own); // an engine that never ran has also reserved a Pod CIDR
        }
        for (var node : nodes) {
            node.deleteFiles();
        }
    }

    /**
     * Removes the Docker network that all clusters share. Call only when resetting the last
     * cluster.
     */
    private static void removeNetwork(NodeEngine.Docker engine) {
        var range = engine.podRange().toString();
        var settings = DockerSettings.of("reset", engine.host(), engine.network(), range);
        try (var runtime = DockerRuntime.of(settings)) {
            runtime.removeNetwork();
        } catch (ContainerRuntimeException e) {
            System.err.println("kaptan: failed to remove the Pod network: " + e.getMessage());
        }
    }
}
