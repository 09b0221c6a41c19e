package dev.kaptan.standalone.snapshot.volumes;

import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;
import dev.kaptan.standalone.supervisor.PodContainers;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** The containers of the Pods that have a volume of {@link VolumeData}. */
record VolumeUsers(DataDirectoryLayout layout) {

    private @Nullable String dockerHost() {
        return ClusterMetadata.read(layout.directory()).dockerHost();
    }

    private Set<String> pods(String node) throws IOException {
        var directories = new PodDirectories(layout.nodeDirectories().resolve(node));
        var volumes = Path.of("nodes", node, "volumes");
        var uids =
                new TreeSet<>(
                        directories.claimingPods(
                                each -> each.resolveSibling("").endsWith(volumes)));
        for (var uid : EmptyDirs.canBeSaved() ? directories.uids() : Set.<String>of()) {
            try {
                if (!new EmptyDirs(directories.node()).onDisk(uid).isEmpty()) {
                    uids.add(uid);
                }
            } catch (NoSuchFileException removed) {
                // The Pod has terminated meanwhile.
            }
        }
        return uids;
    }

    Set<String> podUids() throws IOException {
        var uids = new HashSet<String>();
        for (var node : DataDirectoryLayout.children(layout.nodeDirectories())) {
            uids.addAll(pods(node));
        }
        return uids;
    }

    /** Returns the IDs of the containers that run and are not paused. */
    Set<String> running() throws IOException {
        return new PodContainers(layout).running(podUids());
    }

    /** Removes the containers, which would go on writing into the replaced directories. */
    void remove() throws IOException {
        new PodPauser(layout).resume();
        if (running().isEmpty()) {
            return;
        }
        var engine =
                EngineSelector.forRemoval(
                        layout.directory(),
                        dockerHost() == null ? ClusterMetadata.EMBEDDED : dockerHost());
        for (var node : DataDirectoryLayout.children(layout.nodeDirectories())) {
            new StoppedNodeCleaner(layout.directory(), node).kill(engine, pods(node)::contains);
        }
        if (!running().isEmpty()) {
            throw new IOException("the containers that use the volumes could not be stopped");
        }
    }
}
