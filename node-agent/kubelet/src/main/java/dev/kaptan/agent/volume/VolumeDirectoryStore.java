package dev.kaptan.agent.volume;

import dev.kaptan.runtime.host.PrivateDirectories;
import dev.kaptan.service.DurableFiles;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Stores the directories of this node's PersistentVolumes or snapshots, by name. The directories
 * outlive Pods, the agent and the cluster. A volume's name contains its claim's UID, so a directory
 * is never reused for another claim.
 */
public final class VolumeDirectoryStore {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");
    private static final int MODE = 0777;

    /** The directory for incomplete copies. Its name cannot collide with a volume name. */
    private static final String UNFINISHED = ".unfinished";

    private final Path root;

    /** Has the directories from before the root was chosen. */
    private final Path earlier;

    public VolumeDirectoryStore(Path dataDir) {
        this(dataDir, "volumes");
    }

    private VolumeDirectoryStore(Path dataDir, String subdirectory) {
        this.root = dataDir.toAbsolutePath().resolve(subdirectory);
        this.earlier = root;
    }

    private VolumeDirectoryStore(Path root, Path earlier) {
        this.root = root;
        this.earlier = earlier;
    }

    /** Returns a store that creates its directories in a private one below a user's folder. */
    public VolumeDirectoryStore in(Path folder, String node) {
        return new VolumeDirectoryStore(folder.resolve(node), root);
    }

    /** Returns the store for snapshots. */
    public static VolumeDirectoryStore ofSnapshots(Path dataDir) {
        return new VolumeDirectoryStore(dataDir, "snapshots");
    }

    /**
     * Returns the path of a directory, whether or not it exists.
     *
     * @throws IllegalArgumentException if the name is not a valid PersistentVolume name
     */
    public Path path(String name) {
        var old = earlier.resolve(requireValidName(name));
        return Files.exists(old) ? old : root.resolve(name);
    }

    /**
     * Returns a temporary path in which to build a directory. Call {@link #commitStaging} when
     * done.
     */
    public Path beginStaging(String name) throws IOException {
        discardStaging(name);
        PrivateDirectories.create(root);
        return Files.createDirectories(root.resolve(UNFINISHED)).resolve(name);
    }

    /** Atomically moves the staged directory to its final name. */
    public void commitStaging(String name) throws IOException {
        DurableFiles.rename(
                root.resolve(UNFINISHED).resolve(requireValidName(name)), root.resolve(name));
    }

    /** Removes an unfinished staged directory. */
    public void discardStaging(String name) throws IOException {
        SafeTreeRemover.remove(root.resolve(UNFINISHED), requireValidName(name));
    }

    /**
     * Returns the volume's directory, creating it if necessary. It is world-writable, because
     * images run as different users; its parent is private.
     *
     * @throws IllegalArgumentException if the name is not a valid PersistentVolume name
     */
    public Path create(String name) throws IOException {
        var directory = path(name);
        PrivateDirectories.create(root);
        try {
            Files.createDirectory(directory);
            AtomicWriter.setMode(directory, MODE);
        } catch (FileAlreadyExistsException created) {
            if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                throw created;
            }
        }
        DurableFiles.sync(root);
        return directory;
    }

    /**
     * Removes the directory and its contents without following symlinks.
     *
     * @throws IllegalArgumentException if the name is not a valid PersistentVolume name
     */
    public void remove(String name) throws IOException {
        SafeTreeRemover.remove(path(name).resolveSibling(""), name);
    }

    private static String requireValidName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a valid PersistentVolume name");
        }
        return name;
    }
}
