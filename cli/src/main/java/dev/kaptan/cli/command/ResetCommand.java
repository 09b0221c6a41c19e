package dev.kaptan.cli.command;

import dev.kaptan.cli.cluster.LeftoverServiceRules;
import dev.kaptan.cli.config.ServiceCidrAllocator;
import dev.kaptan.cli.datadir.DataDirectory;
import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.datadir.DataDirectoryMarker;
import dev.kaptan.cli.engine.EngineSelector;
import dev.kaptan.cli.engine.NodeCleanup;
import dev.kaptan.cli.engine.NodeEngine;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.DockerRuntime;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.host.FileTrees;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Removes a stopped cluster: its containers, its rules and its files, and nothing else. */
@Command(name = "reset", description = "Removes the containers and the data of a stopped cluster")
public final class ResetCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Option(names = "--engine")
    private @Nullable String engine;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!DataDirectoryMarker.claimExisting(dataDirectory)) {
            System.out.println("There is no cluster in " + dataDirectory + ".");
            return 0;
        }
        try (var held = DataDirectory.open(dataDirectory)) {
            removeFromHost();
            var kept = new DataDirectoryLayout(dataDirectory).delete(FileTrees::delete);
            System.out.println(
                    kept.isEmpty()
                            ? "Everything in %s is removed.".formatted(dataDirectory)
                            : "The cluster in %s is removed. Kept, as you put it there: %s"
                                    .formatted(dataDirectory, String.join(" ", kept)));
        } catch (AccessDeniedException e) {
            throw new IOException(
                    "no permission to delete " + e.getFile() + ": run this as root", e);
        }
        return 0;
    }

    private void removeFromHost() throws IOException, InterruptedException {
        var chosen = EngineSelector.toRemove(dataDirectory, engine);
        var nodes =
                DataDirectoryLayout.children(dataDirectory.resolve("nodes")).stream()
                        .map(node -> new NodeCleanup(dataDirectory, node))
                        .toList();
        if (chosen instanceof NodeEngine.Docker) { // an embedded engine is removed as a whole
            for (var node : nodes) {
                node.removeFrom(chosen);
            }
        }
        var services = ServiceCidrAllocator.of(dataDirectory);
        var ranges = services.release();
        if (chosen instanceof NodeEngine.Docker docker && services.isLast()) {
            removeNetwork(docker);
        }
        new LeftoverServiceRules(dataDirectory, ranges).remove(chosen);
        var own = EngineSelector.directory(dataDirectory);
        if (chosen instanceof NodeEngine.Embedded || Files.exists(own)) {
            EmbeddedEngine.remove(own); // one that never ran has taken addresses, too
        }
        for (var node : nodes) {
            node.deleteFiles();
        }
    }

    /** Clusters of one engine share the network, so that the last one removes it. */
    private static void removeNetwork(NodeEngine.Docker engine) {
        var range = engine.podRange().toString();
        var settings = DockerSettings.of("reset", engine.host(), NodeCleanup.NETWORK, range);
        try (var runtime = DockerRuntime.of(settings)) {
            runtime.removeNetwork();
        } catch (ContainerRuntimeException e) {
            System.err.println("kaptan: the Pods' network is left behind: " + e.getMessage());
        }
    }
}
