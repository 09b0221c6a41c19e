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
 * Puts the layers of an image over each other in a directory, as the OCI image specification says
 * ("Applying Changesets"). Nobody else changes the directory meanwhile. Whatever names and links a
 * layer has, nothing is written outside of it.
 */
final class LayerUnpacker {
    private static final String REMOVED = ".wh.";
    private static final String REMOVED_ALL = ".wh..wh..opq";

    /** As the kernel follows at most. */
    private static final int MOST_LINKS = 40;

    /** Without the right to run a file as its owner: these files lie on the host. */
    private static final int RIGHTS = 01777;

    private static final int OWNER_READS = 0400;
    private static final int OWNER_DOES_ALL = 0700;

    /** What a file takes at least. */
    private static final int SMALLEST = 4096;

    private static final int BETWEEN_LOOKS = 16 << 20;

    /** Of one layer: each takes some 50 bytes of the memory while it is unpacked. */
    private static final int MOST_FILES = 1_000_000;

    private final Path root;
    private final boolean asRoot;
    private final AbortCheck look;
    private final int mostFiles;
    private long sinceLook;

    /** Looks now and then whether to go on. */
    @FunctionalInterface
    interface AbortCheck {
        void look() throws IOException;
    }

    /**
     * @param look called every few mebibytes
     */
    LayerUnpacker(Path root, AbortCheck look) throws IOException {
        this(root, look, MOST_FILES);
    }

    LayerUnpacker(Path root, AbortCheck look, int mostFiles) throws IOException {
        this.root = root.toRealPath();
        this.asRoot = Files.getAttribute(this.root, "unix:uid").equals(0);
        this.look = look;
        this.mostFiles = mostFiles;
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
            var parent = resolved(inside.resolveSibling(""));
            var name = inside.getFileName().toString();
            if (name.equals(REMOVED_ALL)) {
                clear(parent, written);
            } else if (name.startsWith(REMOVED)) {
                remove(parent, name.substring(REMOVED.length()));
            } else {
                Files.createDirectories(parent);
                write(entry, archive, parent.resolve(name));
                for (var path = parent.resolve(name);
                        !path.equals(root) && written.add(key(path));
                        path = path.resolveSibling("")) {}
                if (written.size() > mostFiles) {
                    throw new IOException("a layer has more than %d files".formatted(mostFiles));
                }
            }
        }
    }

    /** Stands for a path, which would take much more memory. */
    private static long key(Path path) {
        var bytes = path.toString().getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(bytes).getMostSignificantBits();
    }

    private static void remove(Path directory, String name) throws IOException {
        if (name.isEmpty() || name.equals(".") || name.equals("..")) {
            throw new IOException("a layer removes \"" + name + "\"");
        }
        if (!name.startsWith(REMOVED)) { // notes of a file system that Docker once had
            remove(directory.resolve(name));
        }
    }

    /**
     * Removes what lower layers put into a directory.
     *
     * @param written keys of what this layer has put anywhere, with all directories above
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

    /** A link is removed, not what it leads to. */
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
            case HARD_LINK -> Files.createLink(target, linked(entry.link()));
            case OTHER -> {
                return; // a volume with devices of others would be a way to them
            }
        }
        if (entry.kind() != TarEntry.Kind.HARD_LINK) {
            describe(entry, target);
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
        sinceLook += bytes + SMALLEST;
        if (sinceLook >= BETWEEN_LOOKS) {
            sinceLook = 0;
            look.look();
        }
    }

    private Path linked(String name) throws IOException {
        var inside = Path.of("/", name).normalize();
        if (inside.getFileName() == null) {
            throw new IOException("a layer links a file to " + name);
        }
        return resolved(inside.resolveSibling("")).resolve(inside.getFileName());
    }

    private void describe(TarEntry entry, Path target) throws IOException {
        if (asRoot) {
            Files.setAttribute(target, "unix:uid", entry.uid(), LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(target, "unix:gid", entry.gid(), LinkOption.NOFOLLOW_LINKS);
        }
        if (entry.kind() == TarEntry.Kind.SYMBOLIC_LINK) {
            return;
        }
        int own = entry.kind() == TarEntry.Kind.DIRECTORY ? OWNER_DOES_ALL : OWNER_READS;
        int mode = entry.mode() & RIGHTS | (asRoot ? 0 : own);
        Files.setAttribute(target, "unix:mode", mode, LinkOption.NOFOLLOW_LINKS);
        if (entry.kind() == TarEntry.Kind.FILE) {
            Files.setLastModifiedTime(target, FileTime.from(entry.modified(), TimeUnit.SECONDS));
        }
    }

    /** Follows links as a process does whose root this directory is: none leads out of it. */
    private Path resolved(Path inside) throws IOException {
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
                if (++links > MOST_LINKS) {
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
            throw new FileAlreadyExistsException(inside.toString(), null, "it is no directory");
        }
        return at;
    }
}
