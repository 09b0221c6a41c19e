package dev.kaptan.standalone.snapshot.volumes;

import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The directories of this host that a load takes out of use.
 *
 * @param byPath where each is, by its path in the snapshot that keeps it
 */
public record DisplacedVolumes(SortedMap<String, Path> byPath) {

    /** The directory of a snapshot without volumes that has those that no loaded object owned. */
    private static final String SET_ASIDE = "set-aside";

    /**
     * Returns all volumes, for a load that replaces them.
     *
     * @param parents the result of {@link VolumeData#stage}
     */
    public static DisplacedVolumes all(Path dataDirectory, List<String> parents)
            throws IOException {
        var byPath = new TreeMap<String, Path>();
        // A user of Docker may rename a parent, but not a volume that a container has taken over.
        parents.forEach(parent -> byPath.put(parent, dataDirectory.resolve(parent)));
        byPath.values().removeIf(Files::notExists);
        VolumeData.directories(dataDirectory)
                .forEach((path, directory) -> {
                    if (!directory.equals(dataDirectory.resolve(path))) {
                        byPath.put(path, directory);
                    }
                });
        return new DisplacedVolumes(byPath);
    }

    /**
     * Returns the volumes that have no owner after a load without volumes.
     *
     * @param volumes the directories of the loaded PersistentVolumes
     * @param pods the UIDs of the loaded Pods
     */
    static DisplacedVolumes unowned(Path dataDirectory, Predicate<Path> volumes, Set<String> pods)
            throws IOException {
        var unowned = new ArrayList<Path>();
        var nodes = new DataDirectoryLayout(dataDirectory).nodeDirectories();
        for (var node : DataDirectoryLayout.children(nodes)) {
            var parent = nodes.resolve(node).resolve(VolumeData.VOLUMES);
            VolumeData.directoriesIn(parent).stream()
                    .map(parent::resolve)
                    .filter(volumes.negate())
                    .forEach(unowned::add);
            if (EmptyDirs.canBeSaved()) {
                unowned.addAll(new EmptyDirs(nodes.resolve(node)).onDiskExcept(pods));
            }
        }
        var byPath = new TreeMap<String, Path>();
        unowned.stream()
                .filter(Files::isWritable) // the others cannot be renamed, and stay
                .forEach(
                        each -> byPath.put(SET_ASIDE + "/" + dataDirectory.relativize(each), each));
        return new DisplacedVolumes(byPath);
    }

    /**
     * Unmounts what containers have mounted in {@code emptyDir} volumes, which no longer run
     * afterwards.
     */
    public void detach() throws IOException {
        for (var directory : byPath.values()) {
            if (EmptyDirs.isOfPod(directory)) {
                HostMounts.detachBelow(directory);
            }
        }
    }

    /** Returns the number of volumes that a snapshot has set aside. */
    public static int countSetAside(Path snapshot) throws IOException {
        return VolumeData.count(snapshot.resolve(SET_ASIDE));
    }

    /**
     * Copies the volumes that a snapshot has set aside into their places, unless those are taken.
     */
    public static void bringBack(Path snapshot, Path dataDirectory) throws IOException {
        var root = snapshot.resolve(SET_ASIDE);
        for (var saved : VolumeData.directories(root).values()) {
            var place = dataDirectory.resolve(root.relativize(saved));
            if (Files.notExists(place)) {
                var unfinished = place.resolveSibling("." + place.getFileName());
                VolumeData.createPrivate(place.resolveSibling(""));
                VolumeData.remove(unfinished);
                new VolumeData(dataDirectory)
                        .copy(
                                Map.of(unfinished.getFileName().toString(), saved),
                                place.resolveSibling(""));
                DurableFiles.rename(unfinished, place);
            }
        }
    }
}
