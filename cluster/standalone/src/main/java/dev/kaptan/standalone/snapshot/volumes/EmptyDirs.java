package dev.kaptan.standalone.snapshot.volumes;

import static dev.kaptan.standalone.datadir.DataDirectoryLayout.children;

import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.agent.volume.SafeTreeRemover;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.platform.Platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The {@code emptyDir} volumes of a node. Those on disk survive a power failure, so they are saved,
 * as {@code empty-dirs/UID_VOLUME}. A load puts that directory into the node's, and the next start
 * moves the volumes into the directories of their Pods, which have mounts and cannot be replaced.
 *
 * @param node the node's directory
 */
record EmptyDirs(Path node) {

    static final String KIND = "empty-dirs";

    private static final Pattern NAME = Pattern.compile("([-0-9a-f]+)_([-a-z0-9]+)");

    /** Containers write as any user, and a user of Docker may be unable to read or own that. */
    static boolean canBeSaved() {
        return Platform.current().isRoot();
    }

    /** Returns whether a volume is in the directory of a Pod. */
    static boolean isOfPod(Path volume) {
        return volume.resolveSibling("").endsWith("kubernetes.io~empty-dir");
    }

    private Path pods() {
        return node.resolve("pods");
    }

    private List<String> uids() throws IOException {
        return children(pods()).stream().filter(PodDirectories::isUid).toList();
    }

    private Path of(String uid) {
        return new PodDirectories(node).emptyDirs(uid);
    }

    private Path loaded() {
        return node.resolve(KIND);
    }

    /** Returns the volumes on disk, by their names in a copy. */
    Map<String, Path> onDisk() throws IOException {
        var volumes = new TreeMap<String, Path>();
        for (var uid : uids()) {
            onDisk(uid).forEach(volume -> volumes.put(uid + "_" + volume.getFileName(), volume));
        }
        return volumes;
    }

    /** Returns the volumes on disk of all Pods but some. */
    List<Path> onDiskExcept(Set<String> pods) throws IOException {
        var volumes = new ArrayList<Path>();
        for (var uid : uids()) {
            if (!pods.contains(uid)) {
                volumes.addAll(onDisk(uid));
            }
        }
        return volumes;
    }

    /** A volume in memory is a mount, and so has another device than its parent. */
    List<Path> onDisk(String uid) throws IOException {
        var parent = of(uid);
        var volumes = new ArrayList<Path>();
        try {
            for (var name : VolumeData.directoriesIn(parent)) {
                if (Files.getAttribute(parent.resolve(name), "unix:dev")
                        .equals(Files.getAttribute(parent, "unix:dev"))) {
                    volumes.add(parent.resolve(name));
                }
            }
        } catch (NoSuchFileException removed) {
            // The Pod has terminated meanwhile.
        }
        return volumes;
    }

    /** Returns whether a load has replaced the volumes on disk, which takes effect at the start. */
    boolean areReplaced() {
        return Files.isDirectory(loaded());
    }

    /** Empties the volumes in memory, and those that are replaced. No container may use them. */
    void discard() throws IOException {
        for (var uid : uids()) {
            var parent = of(uid);
            HostMounts.detachBelow(parent);
            if (areReplaced()) {
                VolumeData.remove(parent);
            }
        }
    }

    /**
     * Gives the loaded volumes to the Pods that have got other UIDs, and deletes the others: the
     * directory of a Pod would make the agent claim its containers in the original cluster.
     * Idempotent.
     */
    void rename(Map<String, String> newUids) throws IOException {
        var renewed = Set.copyOf(newUids.values());
        for (var name : children(loaded())) {
            var parts = NAME.matcher(name);
            if (!parts.matches()) {
                continue;
            }
            var uid = parts.group(1);
            if (newUids.containsKey(uid)) {
                DurableFiles.rename(
                        loaded().resolve(name),
                        loaded().resolve(newUids.get(uid) + "_" + parts.group(2)));
            } else if (!renewed.contains(uid)) {
                SafeTreeRemover.remove(loaded(), name);
            }
        }
    }

    /** Moves the loaded volumes into place, after {@link #discard}. Idempotent. */
    void attach() throws IOException {
        for (var name : children(loaded())) {
            var parts = NAME.matcher(name);
            if (parts.matches()) {
                var parent = of(parts.group(1));
                VolumeData.createPrivate(pods());
                DurableFiles.createDirectories(parent);
                DurableFiles.rename(loaded().resolve(name), parent.resolve(parts.group(2)));
            }
        }
        SafeTreeRemover.remove(node, KIND);
    }
}
