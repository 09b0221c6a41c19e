package dev.kaptan.standalone.volumes;

import static dev.kaptan.standalone.datadir.DataDirectoryLayout.children;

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

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The directories of the PersistentVolumes and VolumeSnapshots of this host's nodes. A copy has the
 * same layout as the data directory: {@code nodes/NODE/volumes/NAME} (ADR 79).
 */
public record VolumeData(Path dataDirectory) {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeData.class);

    static final String NODES = "nodes";
    static final String VOLUMES = "volumes";
    private static final List<String> KINDS = List.of(VOLUMES, "snapshots");
    private static final String PRECOPY = "precopy";
    private static final int ATTEMPTS = 3;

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
            count += directoriesIn(root.resolve(parent)).size();
        }
        return count;
    }

    /** Returns whether {@link #copyTo} has written to the directory, even without any volume. */
    public static boolean isSavedIn(Path directory) {
        return Files.isDirectory(directory.resolve(NODES));
    }

    /**
     * Copies all volumes as they are at one moment. The Pods that use them are paused only while
     * the files that have changed recently are copied.
     */
    public void copyTo(Path target) throws IOException {
        createPrivate(target.resolve(NODES));
        if (count(dataDirectory) == 0) {
            return;
        }
        var run = Files.createDirectories(new DataDirectoryLayout(dataDirectory).run());
        try (var lock =
                FileChannel.open(
                        run.resolve("copy.lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            lock.lock();
            for (int attempt = 1; !copyPaused(target); attempt++) {
                if (attempt == ATTEMPTS) {
                    throw new IOException("containers keep starting, or cannot be paused");
                }
                SafeTreeRemover.remove(target, NODES);
            }
            sync(target);
        } catch (IOException e) {
            throw new IOException(
                    "cannot copy the volumes (%s): --without-volumes saves only the objects"
                            .formatted(FileErrors.message(e)),
                    e);
        }
    }

    /** Returns false if a container ran during the copy, which may then be inconsistent. */
    private boolean copyPaused(Path target) throws IOException {
        var users = users();
        pauser().resume();
        try {
            var precopy =
                    users.running().isEmpty() ? Precopy.none() : precopy(target.resolve(PRECOPY));
            return copyPaused(target, users, precopy);
        } finally {
            SafeTreeRemover.remove(target, PRECOPY);
        }
    }

    /** Copies what it can while the Pods run. */
    private Precopy precopy(Path into) throws IOException {
        var precopy = Precopy.begin(dataDirectory);
        try {
            for (var parent : parents(dataDirectory)) {
                copyAll(
                        dataDirectory.resolve(parent),
                        into.resolve(parent),
                        (from, to) ->
                                DirectoryCopier.precopy(from, to, precopy, this::requireSpace));
            }
        } catch (IOException e) {
            LOG.debug("The volumes change too fast to be copied early", e);
        }
        return precopy;
    }

    private boolean copyPaused(Path target, VolumeUsers users, Precopy precopy) throws IOException {
        var running = users.running();
        var onExit = new Thread(this::resumeOnExit);
        Runtime.getRuntime().addShutdownHook(onExit);
        try (var _ = pauser().pause(running)) {
            if (!running.isEmpty() && !users.running().isEmpty()) {
                return false;
            }

            for (var parent : parents(dataDirectory)) {
                copyAll(dataDirectory.resolve(parent), target.resolve(parent), precopy);
            }
            // A container may have started, or the lease may have expired.
            return users.running().isEmpty();
        } finally {
            Runtime.getRuntime().removeShutdownHook(onExit);
        }
    }

    private void resumeOnExit() {
        try {
            pauser().resume();
        } catch (IOException e) {
            System.err.println(
                    "kaptan: Pods stay paused until their lease expires: " + e.getMessage());
        }
    }

    private interface Copier {
        void copy(Path source, Path target) throws IOException;
    }

    private void copyAll(Path from, Path into, Precopy precopy) throws IOException {
        copyAll(
                from,
                into,
                (source, target) ->
                        DirectoryCopier.copyWithoutSync(
                                source, target, precopy, this::requireSpace));
    }

    private static void copyAll(Path from, Path into, Copier copier) throws IOException {
        createPrivate(into);
        for (var name : directoriesIn(from)) {
            try {
                copier.copy(from.resolve(name), into.resolve(name));
            } catch (IOException e) {
                // A volume may be deleted during the copy.
                if (Files.exists(from.resolve(name))) {
                    throw new IOException(name + ": " + FileErrors.message(e), e);
                }
            }
        }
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

    private static void sync(Path directory) throws IOException {
        try (var opened = NativeFileDescriptor.read(directory)) {
            opened.sync();
        }
    }

    /** Returns the replacer of the store and the volumes, which are replaced together. */
    public AtomicDirectoryReplacer replacer() throws IOException {
        var names = new ArrayList<>(DataDirectoryLayout.STORES);
        names.addAll(parents(dataDirectory));
        return new AtomicDirectoryReplacer(dataDirectory, names, VolumeData::remove);
    }

    /**
     * Stages saved volumes as the replacement of all current ones, and then removes the containers
     * that use those. The node agents must be stopped.
     *
     * @return the names to commit with {@link #replacer}
     */
    public List<String> stage(Path saved) throws IOException {
        var names = new TreeSet<String>();
        for (var root : List.of(saved, dataDirectory)) {
            for (var parent : parents(root)) {
                if (!directoriesIn(root.resolve(parent)).isEmpty()) {
                    names.add(parent);
                }
            }
        }
        if (names.isEmpty()) {
            return List.of();
        }
        discardReplaced();
        for (var name : names) {
            var staged = replacer().stage(name);
            Files.setPosixFilePermissions(staged, PosixFilePermissions.fromString("rwx------"));
            copyAll(saved.resolve(name), staged, Precopy.none());
        }
        sync(dataDirectory);
        users().remove();
        return List.copyOf(names);
    }

    /** Deletes the volumes that an earlier load or restore has replaced. */
    public void discardReplaced() throws IOException {
        for (var parent : parents(dataDirectory)) {
            var directory = dataDirectory.resolve(parent);
            remove(directory.resolveSibling(directory.getFileName() + ".replaced"));
        }
    }
}
