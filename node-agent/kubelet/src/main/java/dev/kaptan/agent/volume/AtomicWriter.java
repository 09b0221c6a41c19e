package dev.kaptan.agent.volume;

import dev.kaptan.runtime.cgroup.RootCommands;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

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

    private static final int PUBLIC = 0044;

    private final Path root;
    private final Path digest;
    private final @Nullable RootCommands helper;

    /**
     * @param digest a file outside the volume, for the content of files that the agent has given
     *     away
     * @param helper changes owners for an agent without root; null if it needs none
     */
    AtomicWriter(Path root, Path digest, @Nullable RootCommands helper) {
        this.root = root;
        this.digest = digest;
        this.helper = helper;
    }

    static boolean hasWritten(Path root) {
        return Files.exists(root.resolve(DATA));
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
        if (Files.exists(data) && isCurrent(data, files, group)) {
            return false;
        }
        var old = Files.exists(data, LinkOption.NOFOLLOW_LINKS) ? data.toRealPath() : null;
        var fresh = Files.createTempDirectory(root, VERSION.format(Instant.now()));
        setMode(fresh, 0755);
        for (var file : files) {
            writeFile(fresh.resolve(file.path()), file);
        }
        giveAway(fresh, files);
        if (group != null) {
            group.grantReadRecursively(root, helper); // new links inherit the group
        }
        pointTo(data, fresh);
        link(files);

        if (old != null) {
            FileTrees.delete(old);
        }
        return true;
    }

    private boolean isCurrent(
            Path data, Collection<VolumeFile> files, @Nullable FsGroupPermissions group)
            throws IOException {
        boolean unreadable = false;
        for (var file : files) {
            var path = data.resolve(file.path());
            int mode = group == null ? file.mode() : file.mode() | FsGroupPermissions.READ;
            if (!Files.isRegularFile(path)
                    || Files.size(path) != file.content().length
                    || !Files.getPosixFilePermissions(path).equals(permissions(mode))) {
                return false;
            }
            try {
                if (!Arrays.equals(Files.readAllBytes(path), file.content())) {
                    return false;
                }
            } catch (AccessDeniedException givenAway) {
                unreadable = true;
            }
        }
        if (unreadable
                && !(Files.exists(digest)
                        && Files.readString(digest)
                                .equals(digest(Files.readSymbolicLink(data), files)))) {
            return false;
        }
        return FileTrees.countFiles(data.toRealPath()) == files.size();
    }

    private static void writeFile(Path path, VolumeFile file) throws IOException {
        DirectoryModes.create(path.resolveSibling(""), DirectoryModes.PUBLIC);
        Files.write(path, file.content());
        setMode(path, file.mode());
    }

    /**
     * The files of an agent without root would belong to whoever has its user ID in the container.
     */
    private void giveAway(Path version, Collection<VolumeFile> files) throws IOException {
        var byOwner = new TreeMap<Long, List<Path>>();
        for (var file : files) {
            if (file.owner() != null || (helper != null && (file.mode() & PUBLIC) != PUBLIC)) {
                byOwner.computeIfAbsent(
                                Objects.requireNonNullElse(file.owner(), 0L),
                                first -> new ArrayList<>())
                        .add(version.resolve(file.path()));
            }
        }
        for (var each : byOwner.entrySet()) {
            PodFileOwnership.giveTo(Math.toIntExact(each.getKey()), each.getValue(), helper);
        }
        if (helper != null && !byOwner.isEmpty()) {
            Files.createDirectories(digest.getParent());
            Files.writeString(digest, digest(version, files));
        }
    }

    private static String digest(Path version, Collection<VolumeFile> files) {
        return files.stream()
                .map(file -> Sha256.hex(file.content()) + file.path())
                .sorted()
                .collect(Collectors.joining("\n", version.getFileName() + "\n", ""));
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
