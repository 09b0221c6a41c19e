package dev.kaptan.agent.volume;

import dev.kaptan.runtime.host.FileTrees;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Updates all files of a volume atomically, like upstream's {@code AtomicWriter}. The files are
 * stored in a subdirectory that the {@code ..data} symlink points to. Each visible name is a
 * symlink into {@code ..data}.
 */
final class AtomicWriter {
    private static final String DATA = "..data";

    /** The prefix of a subdirectory's name, by which programs that watch a volume skip it. */
    private static final DateTimeFormatter VERSION =
            DateTimeFormatter.ofPattern("..uuuu_MM_dd_HH_mm_ss.").withZone(ZoneOffset.UTC);

    private final Path root;

    AtomicWriter(Path root) {
        this.root = root;
    }

    /**
     * Replaces the directory's contents with the given files. Returns whether anything changed.
     *
     * @param projected the files; the last of several with one path is written
     * @param group the group that may read the files, or null
     */
    boolean write(List<VolumeFile> projected, @Nullable FsGroupPermissions group)
            throws IOException {
        VolumeFile.addChecked(0, projected);
        var byPath = new LinkedHashMap<String, VolumeFile>();
        projected.forEach(file -> byPath.put(file.path(), file));
        var files = byPath.values();
        Files.createDirectories(root);
        var data = root.resolve(DATA);
        if (Files.exists(data) && hasSameContent(data, files)) {
            return false;
        }
        var old = Files.exists(data, LinkOption.NOFOLLOW_LINKS) ? data.toRealPath() : null;
        var fresh = Files.createTempDirectory(root, VERSION.format(Instant.now()));
        setMode(fresh, 0755);
        for (var file : files) {
            writeFile(fresh.resolve(file.path()), file);
        }
        if (group != null) {
            group.grantReadRecursively(root); // new links inherit the group
        }
        pointTo(data, fresh);
        link(files);

        if (old != null) {
            FileTrees.delete(old);
        }
        return true;
    }

    private static boolean hasSameContent(Path data, Collection<VolumeFile> files)
            throws IOException {
        for (var file : files) {
            var path = data.resolve(file.path());
            if (!Files.isRegularFile(path)
                    || !Arrays.equals(Files.readAllBytes(path), file.content())) {
                return false;
            }
        }
        return FileTrees.countFiles(data.toRealPath()) == files.size();
    }

    private static void writeFile(Path path, VolumeFile file) throws IOException {
        DirectoryModes.create(path.resolveSibling(""), DirectoryModes.PUBLIC);
        Files.write(path, file.content());
        setMode(path, file.mode());
        if (file.owner() != null) {
            int owner = Math.toIntExact(file.owner());
            PodFileOwnership.change(path, "uid", owner);
        }
    }

    private void pointTo(Path data, Path fresh) throws IOException {
        var next = root.resolve("..data_tmp");
        Files.deleteIfExists(next);
        Files.createSymbolicLink(next, fresh.getFileName());
        Files.move(next, data, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Links each top-level file or directory name into {@code ..data}, and removes obsolete links.
     * Directories stay, because they are mount points or subPaths.
     */
    private void link(Collection<VolumeFile> files) throws IOException {
        var names = new TreeSet<String>();
        files.forEach(file -> names.add(file.path().split("/", 2)[0]));
        for (var name : names) {
            var link = root.resolve(name);
            if (!Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
                Files.createSymbolicLink(link, Path.of(DATA, name));
            }
        }
        try (var entries = Files.newDirectoryStream(root, Files::isSymbolicLink)) {
            for (var entry : entries) {
                var name = entry.getFileName().toString();
                if (!name.startsWith("..") && !names.contains(name)) {
                    Files.delete(entry);
                }
            }
        }
    }

    static void setMode(Path path, int mode) throws IOException {
        Files.setPosixFilePermissions(path, permissions(mode));
    }

    private static Set<PosixFilePermission> permissions(int mode) {
        var all = PosixFilePermission.values(); // owner read, write, execute, group ..., others ...
        var granted = EnumSet.noneOf(PosixFilePermission.class);
        for (int bit = 0; bit < all.length; bit++) {
            if ((mode & (0400 >> bit)) != 0) {
                granted.add(all[bit]);
            }
        }
        return granted;
    }
}
