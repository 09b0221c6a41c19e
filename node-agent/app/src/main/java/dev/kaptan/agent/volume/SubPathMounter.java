package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.host.HostMounts;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Safely mounts subPaths of volumes that containers can write to. Containers can add symlinks at
 * any time, so no path is trusted twice: directories are opened one by one without following links,
 * and the mounted file is compared with the opened one (CVE-2017-1002101, CVE-2021-25741).
 */
final class SubPathMounter {

    /** The mode bits that new directories inherit from the volume's root. */
    private static final int INHERITED_MODE_BITS = 02777;

    private SubPathMounter() {}

    /**
     * Returns a path that refers to the subPath regardless of what containers do to the volume: a
     * bind mount if the agent may mount, otherwise the subPath itself.
     *
     * @param subPath a relative path; missing directories are created
     * @param target the mount point
     * @param mayCreate false for volumes that Pods share, namely images
     */
    static Path of(Path volume, String subPath, Path target, boolean mayCreate) throws IOException {
        var desired = Path.of(subPath).normalize();
        if (desired.isAbsolute() || desired.startsWith("..")) {
            throw escapesVolume(subPath);
        }
        if (desired.toString().isEmpty()) {
            return volume;
        }
        var root = volume.toRealPath();
        var part = resolveSymlinks(root, desired);
        if (!mayCreate && !Files.exists(part, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("no such file or directory");
        }
        return part.equals(root) ? volume : bindMount(part, open(root, part), target);
    }

    /** Resolves symlinks that stay inside the volume, as far as the path exists. */
    private static Path resolveSymlinks(Path root, Path desired) throws IOException {
        var path = root;
        for (var name : desired) {
            path = path.resolve(name);
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                path = path.toRealPath();
            }
            if (!path.startsWith(root)) {
                throw escapesVolume(desired);
            }
        }
        return path;
    }

    private static PodConfigException escapesVolume(Object subPath) {
        return PodConfigException.of("subPath \"%s\" is outside of its volume".formatted(subPath));
    }

    /**
     * Opens each directory in turn, creating missing ones, and returns the file key of the last
     * entry.
     */
    private static Object open(Path root, Path part) throws IOException {
        var relative = root.relativize(part);
        var directory = SecureDirectories.open(root);
        try {
            for (int i = 0; i < relative.getNameCount() - 1; i++) {
                var parent = directory;
                attributes(parent, relative.getName(i), root, relative.subpath(0, i + 1));
                directory =
                        parent.newDirectoryStream(relative.getName(i), LinkOption.NOFOLLOW_LINKS);
                parent.close();
            }
            var attributes = attributes(directory, relative.getFileName(), root, relative);
            if (attributes.isSymbolicLink()) {
                throw escapesVolume(relative);
            }
            return attributes.fileKey();
        } finally {
            directory.close();
        }
    }

    /** Returns the attributes of the entry, creating a directory if it does not exist. */
    private static BasicFileAttributes attributes(
            SecureDirectoryStream<Path> parent, Path name, Path volume, Path part)
            throws IOException {
        var view =
                parent.getFileAttributeView(
                        name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        try {
            return view.readAttributes();
        } catch (NoSuchFileException absent) {
            createDirectory(parent, name, volume, volume.resolve(part).resolveSibling(""));
            return view.readAttributes();
        }
    }

    /**
     * Creates a directory in an open parent. Java has no mkdirat, so this creates it in the
     * volume's root, which containers cannot replace, and moves it. Across a submount it uses the
     * parent's path instead.
     *
     * @param path the parent's last known path; if a container has replaced it with a symlink, only
     *     an empty directory is created and removed again
     */
    private static void createDirectory(
            SecureDirectoryStream<Path> parent, Path name, Path volume, Path path)
            throws IOException {
        try {
            createVia(volume, parent, name, volume);
        } catch (AtomicMoveNotSupportedException otherMount) {
            createVia(path, parent, name, volume);
        }
    }

    private static void createVia(
            Path place, SecureDirectoryStream<Path> parent, Path name, Path volume)
            throws IOException {
        var fresh = Files.createTempDirectory(place, "..subpath-");
        try (var root = SecureDirectories.open(place)) {
            int mode = (Integer) Files.getAttribute(volume, "unix:mode") & INHERITED_MODE_BITS;
            Files.setAttribute(fresh, "unix:mode", mode, LinkOption.NOFOLLOW_LINKS);
            root.move(fresh.getFileName(), parent, name);
        } catch (FileAlreadyExistsException | DirectoryNotEmptyException createdMeanwhile) {
            return; // created by another container that uses the volume
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private static Path bindMount(Path part, Object key, Path target) throws IOException {
        HostMounts.unmountBelow(target);
        FileTrees.delete(target);
        Files.createDirectories(target.getParent());
        if (Files.isDirectory(part)) {
            Files.createDirectory(target);
        } else {
            Files.createFile(target);
        }
        var failure = HostMounts.mount("--bind", part.toString(), target.toString());
        if (failure != null) {
            // The volume's users can make the mount fail, so only a path of the agent's own shows
            // that the agent lacks the privilege.
            if (HostMounts.mount("--bind", target.toString(), target.toString()) == null) {
                HostMounts.unmountBelow(target);
                throw new IOException("cannot mount the subPath: " + failure);
            }
            return part;
        }
        var seen = Files.readAttributes(target, BasicFileAttributes.class).fileKey();
        if (!key.equals(seen)) {
            HostMounts.unmountBelow(target);
            throw PodConfigException.of(
                    "the volume's directories changed while they were being mounted");
        }
        return target;
    }
}
