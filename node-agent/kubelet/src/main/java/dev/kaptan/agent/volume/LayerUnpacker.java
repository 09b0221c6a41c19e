package dev.kaptan.agent.volume;

import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.tar.TarEntry;
import dev.kaptan.runtime.tar.TarReader;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Applies image layers to a directory, as in the OCI image specification ("Applying Changesets").
 * Requires exclusive access to the directory. Never writes outside it, whatever names and links a
 * layer contains.
 */
final class LayerUnpacker {
    private static final String WHITEOUT_PREFIX = ".wh.";
    private static final String OPAQUE_WHITEOUT = ".wh..wh..opq";

    /** The kernel's limit on followed symlinks. */
    private static final int MAX_SYMLINKS = 40;

    /**
     * The mode bits to keep. Setuid and setgid are dropped, because host users could run these
     * files.
     */
    private static final int PERMISSION_MASK = 01777;

    private static final int OWNER_READS = 0400;
    private static final int OWNER_RWX = 0700;

    /** The minimum disk space that a file uses. */
    private static final int MIN_FILE_BYTES = 4096;

    private static final int CHECK_INTERVAL_BYTES = 16 << 20;

    /**
     * The maximum number of files per layer. Each uses about 50 bytes of memory during unpacking.
     */
    private static final int MAX_FILES = 1_000_000;

    private final Path root;
    private final boolean asRoot;
    private final AbortCheck check;
    private final int maxFiles;
    private long bytesSinceCheck;

    /** Called periodically; throws to abort the unpacking. */
    @FunctionalInterface
    interface AbortCheck {
        void check() throws IOException;
    }

    /**
     * @param check called every few mebibytes; throws to abort the unpacking
     */
    LayerUnpacker(Path root, AbortCheck check) throws IOException {
        this(root, check, MAX_FILES);
    }

    LayerUnpacker(Path root, AbortCheck check, int maxFiles) throws IOException {
        this.root = root.toRealPath();
        this.asRoot = Files.getAttribute(this.root, "unix:uid").equals(0);
        this.check = check;
        this.maxFiles = maxFiles;
    }

    void write(InputStream layer) throws IOException {
        var archive = new TarReader(layer);
        var written = new HashSet<Long>();
        for (var entry = archive.next(); entry != null; entry = archive.next()) {
            progress(0);
            var inside = Path.of("/", entry.name()).normalize();
            if (inside.getFileName() == null) {
                continue; // the root itself
            }
            var parent = resolveInRoot(inside.resolveSibling(""));
            var name = inside.getFileName().toString();
            if (name.equals(OPAQUE_WHITEOUT)) {
                clear(parent, written);
            } else if (name.startsWith(WHITEOUT_PREFIX)) {
                remove(parent, name.substring(WHITEOUT_PREFIX.length()));
            } else {
                Files.createDirectories(parent);
                write(entry, archive, parent.resolve(name));
                for (var path = parent.resolve(name);
                        !path.equals(root) && written.add(key(path));
                        path = path.resolveSibling("")) {}
                if (written.size() > maxFiles) {
                    throw new IOException("a layer has more than %d files".formatted(maxFiles));
                }
            }
        }
    }

    /** Returns a hash of the path, which uses much less memory than the path. */
    private static long key(Path path) {
        var bytes = path.toString().getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(bytes).getMostSignificantBits();
    }

    private static void remove(Path directory, String name) throws IOException {
        if (name.isEmpty() || name.equals(".") || name.equals("..")) {
            throw new IOException("a layer removes \"" + name + "\"");
        }
        if (!name.startsWith(
                WHITEOUT_PREFIX)) { // skips the metadata files of a former Docker storage driver
            remove(directory.resolve(name));
        }
    }

    /**
     * Removes a directory's entries from lower layers (an opaque whiteout).
     *
     * @param written the hashes of all paths that this layer has written, including their parent
     *     directories
     */
    private static void clear(Path directory, Set<Long> written) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (var entries = Files.newDirectoryStream(directory)) {
            for (var entry : entries) {
                if (!written.contains(key(entry))) {
                    remove(entry);
                } else {
                    clear(entry, written);
                }
            }
        }
    }

    /** Removes a file or directory tree without following symlinks. */
    private static void remove(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            FileTrees.delete(path);
        } else {
            Files.deleteIfExists(path);
        }
    }

    private void write(TarEntry entry, TarReader archive, Path target) throws IOException {
        boolean stays =
                entry.kind() == TarEntry.Kind.DIRECTORY
                        && Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS);
        if (!stays) {
            remove(target);
        }
        switch (entry.kind()) {
            case FILE -> copy(archive.content(), target);
            case DIRECTORY -> Files.createDirectories(target);
            case SYMBOLIC_LINK -> Files.createSymbolicLink(target, Path.of(entry.link()));
            case HARD_LINK -> Files.createLink(target, hardLinkTarget(entry.link()));
            case OTHER -> {
                // Skips device nodes and other special files, which could give access to the host's
                // devices.
                return;
            }
        }
        if (entry.kind() != TarEntry.Kind.HARD_LINK) {
            applyMetadata(entry, target);
        }
    }

    private void copy(InputStream content, Path target) throws IOException {
        var part = new byte[1 << 20];
        try (var out = Files.newOutputStream(target)) {
            for (int count = content.read(part); count >= 0; count = content.read(part)) {
                out.write(part, 0, count);
                progress(count);
            }
        }
    }

    private void progress(int bytes) throws IOException {
        bytesSinceCheck += bytes + MIN_FILE_BYTES;
        if (bytesSinceCheck >= CHECK_INTERVAL_BYTES) {
            bytesSinceCheck = 0;
            check.check();
        }
    }

    private Path hardLinkTarget(String name) throws IOException {
        var inside = Path.of("/", name).normalize();
        if (inside.getFileName() == null) {
            throw new IOException("a layer links a file to " + name);
        }
        return resolveInRoot(inside.resolveSibling("")).resolve(inside.getFileName());
    }

    private void applyMetadata(TarEntry entry, Path target) throws IOException {
        if (asRoot) {
            PodFileOwnership.set(target, "uid", entry.uid());
            PodFileOwnership.set(target, "gid", entry.gid());
        }
        if (entry.kind() == TarEntry.Kind.SYMBOLIC_LINK) {
            return;
        }
        int own = entry.kind() == TarEntry.Kind.DIRECTORY ? OWNER_RWX : OWNER_READS;
        int mode = entry.mode() & PERMISSION_MASK | (asRoot ? 0 : own);
        Files.setAttribute(target, "unix:mode", mode, LinkOption.NOFOLLOW_LINKS);
        if (entry.kind() == TarEntry.Kind.FILE) {
            Files.setLastModifiedTime(target, FileTime.from(entry.modified(), TimeUnit.SECONDS));
        }
    }

    /** Resolves symlinks as if chrooted to the unpack directory, so that none can escape it. */
    private Path resolveInRoot(Path inside) throws IOException {
        var left = new ArrayDeque<Path>();
        inside.forEach(left::add);
        var at = root;
        int links = 0;
        while (!left.isEmpty()) {
            var name = left.pop();
            if (name.toString().equals("..")) {
                at = at.equals(root) ? root : at.resolveSibling("");
            } else if (!name.toString().equals(".") && !name.toString().isEmpty()) {
                var next = at.resolve(name);
                if (!Files.isSymbolicLink(next)) {
                    at = next;
                    continue;
                }
                if (++links > MAX_SYMLINKS) {
                    throw new IOException("a layer has too many links at " + inside);
                }
                var link = Files.readSymbolicLink(next);
                at = link.isAbsolute() ? root : at;
                for (int i = link.getNameCount() - 1; i >= 0; i--) {
                    left.push(link.getName(i));
                }
            }
        }
        if (Files.exists(at, LinkOption.NOFOLLOW_LINKS)
                && !Files.isDirectory(at, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(inside.toString(), null, "not a directory");
        }
        return at;
    }
}
