package dev.kaptan.standalone.snapshot.volumes;

import static dev.kaptan.standalone.datadir.DataDirectoryLayout.children;

import dev.kaptan.agent.copy.ContainerPauser;
import dev.kaptan.agent.copy.DirectoryCopier;
import dev.kaptan.agent.copy.Precopy;
import dev.kaptan.agent.volume.SafeTreeRemover;
import dev.kaptan.linux.NativeFileDescriptor;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.FileErrors;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DiskReserve;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.state.restore.AtomicDirectoryReplacer;

import org.apache.commons.io.function.IOBiConsumer;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The directories of the PersistentVolumes, VolumeSnapshots and {@link EmptyDirs} of this host's
 * nodes. A copy has the same layout as the data directory: {@code nodes/NODE/volumes/NAME} (ADR
 * 133).
 */
public record VolumeData(Path dataDirectory) {

    static final String NODES = "nodes";
    static final String VOLUMES = "volumes";
    private static final List<String> KINDS = List.of(VOLUMES, "snapshots", EmptyDirs.KIND);

    /** The directory, relative to the data directory, in which a load collects what it replaces. */
    public static final String REPLACED = "snapshots/.replaced";

    /** Other state that is saved at the same moment as the volumes. */
    public interface Moment {
        /** Called once the volumes are frozen. A later call replaces the earlier attempt. */
        void begin() throws IOException;

        /** Called before they thaw. Returns once later changes cannot affect what is saved. */
        void end() throws IOException;
    }

    private PodPauser pauser() {
        return new PodPauser(new DataDirectoryLayout(dataDirectory));
    }

    private VolumeUsers users() {
        return new VolumeUsers(new DataDirectoryLayout(dataDirectory));
    }

    /** Returns whether this host can copy volumes. Elsewhere, no container uses them. */
    public static boolean isSupported() {
        return Platform.current().isContainerHost();
    }

    /** Returns the directories that hold volumes or their snapshots, relative to the root. */
    private static List<String> parents(Path root) throws IOException {
        var parents = new ArrayList<String>();
        for (var node : children(root.resolve(NODES))) {
            if (Files.isDirectory(root.resolve(NODES).resolve(node))) {
                KINDS.forEach(kind -> parents.add(NODES + "/" + node + "/" + kind));
            }
        }
        return parents;
    }

    /** Returns the complete directories in a parent. */
    static List<String> directoriesIn(Path parent) throws IOException {
        return children(parent).stream()
                .filter(name -> !name.startsWith("."))
                .filter(name -> Files.isDirectory(parent.resolve(name), LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /** Returns the number of volumes and VolumeSnapshots in a data directory or in a copy. */
    public static int count(Path root) throws IOException {
        int count = 0;
        for (var parent : parents(root)) {
            count +=
                    parent.endsWith("/" + EmptyDirs.KIND)
                            ? 0
                            : directoriesIn(root.resolve(parent)).size();
        }
        return count;
    }

    /** Returns whether a data directory or a copy has nothing that {@link #copyTo} would copy. */
    public static boolean isEmpty(Path root) throws IOException {
        return directories(root).isEmpty();
    }

    /** Returns where each volume of a data directory or of a copy is, by its path in a copy. */
    static SortedMap<String, Path> directories(Path root) throws IOException {
        var all = new TreeMap<String, Path>();
        for (var parent : parents(root)) {
            var directory = root.resolve(parent);
            directoriesIn(directory)
                    .forEach(name -> all.put(parent + "/" + name, directory.resolve(name)));
            if (directory.endsWith(EmptyDirs.KIND) && EmptyDirs.canBeSaved()) {
                var live = new EmptyDirs(directory.resolveSibling(""));
                if (!live.areReplaced() || !OutdatedPods.areOn(live.node())) {
                    live.onDisk().forEach((name, volume) -> all.put(parent + "/" + name, volume));
                }
            }
        }
        return all;
    }

    /** Returns whether Pods have {@code emptyDir} volumes that {@link #copyTo} must leave out. */
    public boolean omitsEmptyDirs() throws IOException {
        var nodes = dataDirectory.resolve(NODES);
        for (var node : EmptyDirs.canBeSaved() ? List.<String>of() : children(nodes)) {
            if (!new EmptyDirs(nodes.resolve(node)).onDisk().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether {@link #copyTo} has written to the directory, even without any volume. */
    public static boolean isSavedIn(Path directory) {
        return Files.isDirectory(directory.resolve(NODES));
    }

    /** Makes {@link #isSavedIn} true. */
    public static void markSaved(Path directory) throws IOException {
        createPrivate(directory.resolve(NODES));
    }

    /**
     * Copies all volumes as they are at one moment. The Pods that use them are paused only while
     * the files that have changed recently are copied. A copy that is kept needs {@link #sync}.
     */
    public void copyTo(Path target, Moment moment) throws IOException {
        var run = Files.createDirectories(new DataDirectoryLayout(dataDirectory).run());
        try (var lock =
                FileChannel.open(
                        run.resolve("copy.lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            lock.lock();
            for (int attempt = 1; !copyPaused(target, moment); attempt++) {
                if (attempt == ContainerPauser.ATTEMPTS) {
                    throw new IOException(
                            "volumes or their containers keep changing, or cannot be paused");
                }
                SafeTreeRemover.remove(target, NODES);
            }
        } catch (IOException e) {
            throw new IOException(
                    "cannot copy the volumes (%s): --without-volumes saves only the objects"
                            .formatted(FileErrors.message(e)),
                    e);
        }
    }

    /**
     * Returns false if the volumes have changed during the copy, which may then be inconsistent.
     */
    private boolean copyPaused(Path target, Moment moment) throws IOException {
        markSaved(target);
        var users = users();
        var copiers = new HashMap<String, DirectoryCopier>();
        Function<String, DirectoryCopier> copierOf =
                path -> copiers.computeIfAbsent(path, _ -> copier(target.resolve(path)));
        if (!users.running().isEmpty()) {
            new Precopy()
                    .run(precopy ->
                            forEach(
                                    directories(dataDirectory),
                                    (path, source) ->
                                            copierOf.apply(path).precopy(source, precopy)));
        }
        var captured = capture(moment, users, copierOf);
        if (captured == null) {
            return false;
        }
        for (var each : copiers.entrySet()) {
            if (captured.contains(each.getKey())) {
                each.getValue().finish();
            } else {
                remove(target.resolve(each.getKey()));
            }
        }
        return true;
    }

    /** Returns the paths of the volumes, or null if they are not all of one moment. */
    private @Nullable Set<String> capture(
            Moment moment, VolumeUsers users, Function<String, DirectoryCopier> copierOf)
            throws IOException {
        try (var pause = pauser().current().pause(users::podUids)) {
            if (!pause.isComplete()) {
                return null;
            }
            var directories = directories(dataDirectory);
            moment.begin();
            boolean complete =
                    forEach(directories, (path, source) -> copierOf.apply(path).capture(source));
            // A container may have started, or the lease may have expired.
            boolean frozen = pause.isUnbroken();
            moment.end();
            // The agents go on creating and deleting volumes.
            return complete && frozen && directories.equals(directories(dataDirectory))
                    ? directories.keySet()
                    : null;
        }
    }

    private DirectoryCopier copier(Path target) {
        return new DirectoryCopier(target, this::requireSpace);
    }

    private void copyAll(Map<String, Path> directories, Function<String, Path> targets)
            throws IOException {
        forEach(directories, (path, source) -> copier(targets.apply(path)).copy(source));
    }

    /** Returns false if a volume has been deleted meanwhile. */
    private static boolean forEach(Map<String, Path> directories, IOBiConsumer<String, Path> step)
            throws IOException {
        boolean complete = true;
        for (var each : directories.entrySet()) {
            var source = each.getValue();
            try {
                step.accept(each.getKey(), source);
            } catch (IOException e) {
                if (Files.exists(source)) {
                    throw new IOException(source.getFileName() + ": " + FileErrors.message(e), e);
                }
                complete = false;
            }
        }
        return complete;
    }

    private void requireSpace() throws IOException {
        if (new DiskReserve(dataDirectory).isDiskFull()) {
            throw new IOException("the disk has no space for the copy");
        }
    }

    /** Deletes a tree that may hold volumes, if it exists. */
    public static void remove(Path directory) throws IOException {
        if (isSupported()) {
            SafeTreeRemover.remove(
                    directory.toAbsolutePath().resolveSibling(""),
                    directory.getFileName().toString());
        } else {
            FileTrees.delete(directory);
        }
    }

    static void createPrivate(Path directory) throws IOException {
        Files.createDirectories(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Writes the copies in a directory to disk. */
    public static void sync(Path directory) throws IOException {
        try (var opened = NativeFileDescriptor.read(directory)) {
            opened.sync();
        }
    }

    /** Returns the replacer of the store and the volumes, which are replaced together. */
    public AtomicDirectoryReplacer replacer() throws IOException {
        var names = new ArrayList<>(DataDirectoryLayout.STORES);
        names.addAll(parents(dataDirectory));
        names.add(REPLACED);
        return new AtomicDirectoryReplacer(dataDirectory, names, VolumeData::remove);
    }

    /**
     * Stages saved volumes as the replacement of all current ones, and then removes the containers
     * that use those. The node agents must be stopped.
     *
     * @return the names to commit with {@link #replacer}
     */
    public List<String> stage(Path saved) throws IOException {
        var directories = directories(saved);
        var names = new TreeSet<String>();
        for (var each : List.of(directories, directories(dataDirectory))) {
            each.keySet().forEach(path -> names.add(path.substring(0, path.lastIndexOf('/'))));
        }
        if (names.isEmpty()) {
            return List.of();
        }
        for (var name : names) {
            var staged = replacer().stage(name);
            Files.setPosixFilePermissions(staged, PosixFilePermissions.fromString("rwx------"));
            copyAll(
                    directories.subMap(name + "/", name + "0"),
                    path -> staged.resolve(Path.of(path).getFileName()));
        }
        sync(dataDirectory);
        users().remove();
        return List.copyOf(names);
    }

    /** Copies directories that no container uses, by their paths below a target, and syncs them. */
    public void copy(Map<String, Path> directories, Path target) throws IOException {
        copyAll(directories, target::resolve);
        sync(target);
    }
}
