package dev.kaptan.agent.volume;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Pattern;

/**
 * Directories that this node keeps for PersistentVolumes, each named as its volume, or for
 * snapshots of them. They outlive Pods, agent and cluster. A volume's name holds its claim's uid,
 * so that no other claim ever gets the same directory.
 */
public final class VolumeDirectoryStore {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");
    private static final int MODE = 0777;

    /** No volume can have this name. */
    private static final String UNFINISHED = ".unfinished";

    private final Path root;

    public VolumeDirectoryStore(Path dataDir) {
        this(dataDir, "volumes");
    }

    private VolumeDirectoryStore(Path dataDir, String folder) {
        this.root = dataDir.toAbsolutePath().resolve(folder);
    }

    /** Those of snapshots. */
    public static VolumeDirectoryStore ofSnapshots(Path dataDir) {
        return new VolumeDirectoryStore(dataDir, "snapshots");
    }

    /**
     * Where the directory of that name lies, be it there or not.
     *
     * @throws IllegalArgumentException for a name that no PersistentVolume can have
     */
    public Path path(String name) {
        return root.resolve(checked(name));
    }

    /** A path for what shall become the directory of that name by {@link #finish}. */
    public Path begin(String name) throws IOException {
        abandon(name);
        return Files.createDirectories(root.resolve(UNFINISHED)).resolve(name);
    }

    /** Shows the directory under its name. */
    public void finish(String name) throws IOException {
        Files.move(
                root.resolve(UNFINISHED).resolve(checked(name)),
                root.resolve(name),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Removes what was begun and not finished. */
    public void abandon(String name) throws IOException {
        SafeTreeRemover.remove(root.resolve(UNFINISHED), checked(name));
    }

    /**
     * The directory of that volume, made if it is not there; every user may write to it, as images
     * run as different ones.
     *
     * @throws IllegalArgumentException for a name that no PersistentVolume can have
     */
    public Path make(String name) throws IOException {
        var directory = root.resolve(checked(name));
        Files.createDirectories(root);
        try {
            Files.createDirectory(directory);
            AtomicWriter.setMode(directory, MODE);
        } catch (FileAlreadyExistsException made) {
            if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                throw made;
            }
        }
        return directory;
    }

    /**
     * Removes the directory with all that it holds, and nothing that links in it lead to.
     *
     * @throws IllegalArgumentException for a name that no PersistentVolume can have
     */
    public void remove(String name) throws IOException {
        SafeTreeRemover.remove(root, checked(name));
    }

    private static String checked(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name + "' is no name of a PersistentVolume");
        }
        return name;
    }
}
