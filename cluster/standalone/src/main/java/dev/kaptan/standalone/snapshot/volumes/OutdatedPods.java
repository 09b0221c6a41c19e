package dev.kaptan.standalone.snapshot.volumes;

import static dev.kaptan.standalone.datadir.DataDirectoryLayout.children;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What the Pods of this host have left from before a load: containers that run or have exited, and
 * {@code emptyDir} volumes. All of it may be newer than the loaded state (ADR 133). A load only
 * marks the nodes, because the engine of a stopped cluster may not run, and the next start removes
 * it before any agent sees it.
 */
public record OutdatedPods(DataDirectoryLayout layout) {

    private static final String MARKER = "pods-outdated";

    private List<Path> nodes() throws IOException {
        return children(layout.nodeDirectories()).stream()
                .map(layout.nodeDirectories()::resolve)
                .toList();
    }

    static boolean areOn(Path node) {
        return Files.exists(node.resolve(MARKER));
    }

    /** Call this before the commit. If that then fails, the Pods restart on the previous state. */
    public void mark() throws IOException {
        for (var node : nodes()) {
            if (!children(node.resolve("pods")).isEmpty()) {
                DurableFiles.write(node.resolve(MARKER), "");
            }
        }
    }

    /** Returns whether {@link #replace} needs the engine. */
    public boolean exist() throws IOException {
        return nodes().stream().anyMatch(OutdatedPods::areOn);
    }

    /** Gives the loaded {@code emptyDir} volumes to the Pods' new UIDs, by their saved ones. */
    public void renewUids(Map<String, String> newUids) throws IOException {
        for (var node : nodes()) {
            new EmptyDirs(node).rename(newUids);
        }
    }

    /**
     * Removes what is outdated, and moves the loaded {@code emptyDir} volumes into place.
     *
     * @throws IOException if the engine does not respond; the next call continues
     */
    public void replace(NodeEngine engine) throws IOException {
        for (var node : nodes()) {
            var volumes = new EmptyDirs(node);
            if (areOn(node)) {
                kill(node, engine);
                volumes.discard();
                DurableFiles.delete(node.resolve(MARKER));
            }
            if (volumes.areReplaced()) {
                volumes.attach();
            }
        }
    }

    private void kill(Path node, NodeEngine engine) throws IOException {
        try {
            new StoppedNodeCleaner(layout.directory(), node.getFileName().toString())
                    .kill(engine, _ -> true);
        } catch (ContainerRuntimeException e) {
            throw new IOException(
                    "cannot remove the containers from before the load or restore: "
                            + e.getMessage(),
                    e);
        }
    }
}
