package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.runtime.cgroup.RootCommands;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.host.HostMounts;

import org.jspecify.annotations.Nullable;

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
 * Safely mounts subPaths of volumes that containers can write to. Containers can replace any path
 * with a symlink at any time. Directories are therefore opened one by one without following links,
 * and the mounted file is compared with the opened one (CVE-2017-1002101, CVE-2021-25741).
 */
final class SubPathMounter {

    /** The mode bits that new directories inherit from the volume's root. */
    private static final int INHERITED_MODE_BITS = 07777;

    private SubPathMounter() {}

    /**
     * Bind-mounts a subPath and returns the mount point, which containers cannot redirect.
     *
     * @param subPath a path relative to the volume
     * @param target the mount point
     * @param mayCreate whether to create missing directories; false for image volumes, which Pods
     *     share
     * @param helper mounts for an agent without root; null if it needs none
     */
    static Path of(
            Path volume,
            String subPath,
            Path target,
            boolean mayCreate,
            @Nullable RootCommands helper)
            throws IOException {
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
        return part.equals(root) ? volume : bindMount(part, open(root, part), target, helper);
    }

    /**
     * Resolves the symlinks in the existing part of a path. Fails if one leads out of the volume.
     */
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
     * Opens each directory of a path without following symlinks, creating missing ones. Returns the
     * file key (device and inode) of the last path element.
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
     * Creates a directory inside an open parent directory. Java has no mkdirat, so the directory is
     * created in the volume's root, which containers cannot replace, and then moved. If the parent
     * is on another mount, the directory is created through the parent's path instead.
     *
     * @param path the parent's last known path; if a container has replaced it with a symlink, the
     *     only effect is a temporary empty directory at the symlink's target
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

    private static Path bindMount(Path part, Object key, Path target, @Nullable RootCommands helper)
            throws IOException {
        HostMounts.unmountBelow(target, helper);
        FileTrees.delete(target);
        Files.createDirectories(target.getParent());
        if (Files.isDirectory(part)) {
            Files.createDirectory(target);
        } else {
            Files.createFile(target);
        }
        var failure = HostMounts.mountWith(helper, "--bind", part.toString(), target.toString());
        if (failure != null) {
            throw new IOException("cannot mount the subPath: " + failure);
        }
        var seen = Files.readAttributes(target, BasicFileAttributes.class).fileKey();
        if (!key.equals(seen)) {
            HostMounts.unmountBelow(target, helper);
            throw PodConfigException.of(
                    "the volume's directories changed while they were being mounted");
        }
        return target;
    }
}
