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
 * Parts of volumes that containers can write to. They may put links anywhere at any time, so that
 * no path is trusted twice: directories are opened one by one without following links, and what is
 * mounted is compared with what was opened (CVE-2017-1002101, CVE-2021-25741).
 */
final class SubPathMounter {

    /** Bits of a volume's root that directories made in it take over. */
    private static final int INHERITED = 02777;

    private SubPathMounter() {}

    /**
     * Returns a path that leads to a part of a volume, whatever containers do to the volume: a
     * mount of it where the agent may mount, else the part itself.
     *
     * @param subPath relative; directories that are missing are made
     * @param target where to mount it
     * @param mayMake false for volumes that Pods share: images
     */
    static Path of(Path volume, String subPath, Path target, boolean mayMake) throws IOException {
        var wanted = Path.of(subPath).normalize();
        if (wanted.isAbsolute() || wanted.startsWith("..")) {
            throw leadsOut(subPath);
        }
        if (wanted.toString().isEmpty()) {
            return volume;
        }
        var root = volume.toRealPath();
        var part = withoutLinks(root, wanted);
        if (!mayMake && !Files.exists(part, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("no such file or directory");
        }
        return part.equals(root) ? volume : mounted(part, open(root, part), target);
    }

    /** Follows links that stay in the volume, as far as there is something. */
    private static Path withoutLinks(Path root, Path wanted) throws IOException {
        var path = root;
        for (var name : wanted) {
            path = path.resolve(name);
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                path = path.toRealPath();
            }
            if (!path.startsWith(root)) {
                throw leadsOut(wanted);
            }
        }
        return path;
    }

    private static PodConfigException leadsOut(Object subPath) {
        return PodConfigException.of("subPath \"%s\" leads out of its volume".formatted(subPath));
    }

    /**
     * Opens one directory after the other, makes those that are missing, and tells what is last.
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
                throw leadsOut(relative);
            }
            return attributes.fileKey();
        } finally {
            directory.close();
        }
    }

    /** Of what is there by that name; a directory is made where nothing is. */
    private static BasicFileAttributes attributes(
            SecureDirectoryStream<Path> parent, Path name, Path volume, Path part)
            throws IOException {
        var view =
                parent.getFileAttributeView(
                        name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        try {
            return view.readAttributes();
        } catch (NoSuchFileException absent) {
            make(parent, name, volume, volume.resolve(part).resolveSibling(""));
            return view.readAttributes();
        }
    }

    /**
     * Java makes no directory in an open one, but moves one there: from the volume's root, which
     * containers cannot replace, or, where something else is mounted below the volume, from beside.
     *
     * @param path where the parent was; a container may have put a link there meanwhile, which
     *     costs an empty directory that is removed again
     */
    private static void make(SecureDirectoryStream<Path> parent, Path name, Path volume, Path path)
            throws IOException {
        try {
            makeFrom(volume, parent, name, volume);
        } catch (AtomicMoveNotSupportedException otherMount) {
            makeFrom(path, parent, name, volume);
        }
    }

    private static void makeFrom(
            Path place, SecureDirectoryStream<Path> parent, Path name, Path volume)
            throws IOException {
        var fresh = Files.createTempDirectory(place, "..subpath-");
        try (var root = SecureDirectories.open(place)) {
            int mode = (Integer) Files.getAttribute(volume, "unix:mode") & INHERITED;
            Files.setAttribute(fresh, "unix:mode", mode, LinkOption.NOFOLLOW_LINKS);
            root.move(fresh.getFileName(), parent, name);
        } catch (FileAlreadyExistsException | DirectoryNotEmptyException madeMeanwhile) {
            return; // by another container of the volume
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private static Path mounted(Path part, Object key, Path target) throws IOException {
        HostMounts.removeBelow(target);
        FileTrees.delete(target);
        Files.createDirectories(target.getParent());
        if (Files.isDirectory(part)) {
            Files.createDirectory(target);
        } else {
            Files.createFile(target);
        }
        if (HostMounts.mount("--bind", part.toString(), target.toString()) != null) {
            return part;
        }
        var seen = Files.readAttributes(target, BasicFileAttributes.class).fileKey();
        if (!key.equals(seen)) {
            HostMounts.removeBelow(target);
            throw PodConfigException.of("the volume's directories changed while they were mounted");
        }
        return target;
    }
}
