package dev.kaptan.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.service.concurrent.Futures;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Writes files so that they survive a power failure (ADR 78). When a method returns, its change is
 * on disk. After a crash, a file has its old or its new content, and never wider permissions than
 * its final ones. Missing parent directories are created.
 */
public final class DurableFiles {

    private static final String TEMP_SUFFIX = ".new";

    /** A journal commits concurrent syncs together. */
    private static final int CONCURRENT_SYNCS = 64;

    private DurableFiles() {}

    /** The permissions of a file, whatever the umask. */
    public enum Mode {
        PRIVATE("rw-------"),
        READABLE("rw-r--r--"),
        EXECUTABLE("rwxr-xr-x");

        private final String permissions;

        Mode(String permissions) {
            this.permissions = permissions;
        }

        private Set<PosixFilePermission> permissions() {
            return PosixFilePermissions.fromString(permissions);
        }
    }

    /** Writes the content of a file. */
    public interface Content<E extends Exception> {
        void writeTo(OutputStream out) throws IOException, E;
    }

    /** Fills the temporary file that will replace another, or changes its attributes. */
    private interface Draft<E extends Exception> {
        void complete(Path temporary) throws IOException, E;
    }

    /** Replaces a file with one that only its owner can read. */
    public static void write(Path file, String text) throws IOException {
        write(file, text, Mode.PRIVATE);
    }

    public static void write(Path file, String text, Mode mode) throws IOException {
        replace(file, mode, temporary -> Files.writeString(temporary, text));
    }

    /** Like {@link #write(Path, String)}, but keeps the owner, who may have used {@code sudo}. */
    public static void writeKeepingOwner(Path file, String text) throws IOException {
        replace(
                file,
                Mode.PRIVATE,
                temporary -> {
                    Files.writeString(temporary, text);
                    if (Files.exists(file)) {
                        Files.setOwner(temporary, Files.getOwner(file));
                    }
                });
    }

    /** Like {@link #write(Path, String)}, for content that may not fit in memory. */
    public static <E extends Exception> void stream(Path file, Content<E> content)
            throws IOException, E {
        DurableFiles.<E>replace(
                file,
                Mode.PRIVATE,
                temporary -> {
                    try (var out = Files.newOutputStream(temporary)) {
                        content.writeTo(out);
                    }
                });
    }

    private static <E extends Exception> void replace(Path file, Mode mode, Draft<E> draft)
            throws IOException, E {
        createDirectories(parent(file));
        var temporary = createTemporary(file, mode);
        try {
            draft.complete(temporary);
            sync(temporary);
            rename(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /**
     * Replaces several private files in little more time than one. Each is replaced atomically, in
     * the map's order. None is replaced unless all fit on the disk.
     */
    public static void writeAll(Map<Path, String> files) throws IOException {
        var temporaries = new LinkedHashMap<Path, Path>();
        var directories = new LinkedHashSet<Path>();
        try {
            for (var file : files.entrySet()) {
                directories.add(parent(file.getKey()));
                directories.addAll(createUnsynced(parent(file.getKey())));
                var temporary = createTemporary(file.getKey(), Mode.PRIVATE);
                temporaries.put(file.getKey(), temporary);
                Files.writeString(temporary, file.getValue());
            }
            syncAll(temporaries.values());
            for (var each : temporaries.entrySet()) {
                Files.move(each.getValue(), each.getKey(), StandardCopyOption.ATOMIC_MOVE);
            }
            syncAll(directories);
        } finally {
            for (var temporary : temporaries.values()) {
                Files.deleteIfExists(temporary);
            }
        }
    }

    /**
     * Creates a file that must not exist yet. Of several concurrent callers, one succeeds.
     *
     * @throws java.nio.file.FileAlreadyExistsException if it exists
     */
    public static void create(Path file, String text, Mode mode) throws IOException {
        createDirectories(parent(file));
        var temporary = createTemporary(file, mode);
        try {
            sync(Files.writeString(temporary, text));
            Files.createLink(file, temporary);
        } finally {
            Files.deleteIfExists(temporary);
        }
        sync(parent(file));
    }

    /** Appends lines to a private file. A crash may leave a part of them. */
    public static void append(Path file, List<String> lines) throws IOException {
        createDirectories(parent(file));
        Files.newByteChannel(
                        file,
                        Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                        PosixFilePermissions.asFileAttribute(Mode.PRIVATE.permissions()))
                .close();
        sync(Files.write(file, lines, UTF_8, StandardOpenOption.APPEND));
        sync(parent(file));
    }

    /** Syncs a file or a directory tree that was written elsewhere, and gives it its final name. */
    public static void publish(Path source, Path target) throws IOException {
        try (var tree = Files.walk(source)) {
            syncAll(
                    tree.filter(each ->
                                    Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)
                                            || Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
                            .toList());
        }
        rename(source, target);
    }

    /** Renames a file or directory whose content is on disk already. */
    public static void rename(Path source, Path target) throws IOException {
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
        sync(parent(target));
        if (!parent(source).equals(parent(target))) {
            sync(parent(source));
        }
    }

    /** Deletes a file, if it exists, and any temporary file that a crash left next to it. */
    public static void delete(Path file) throws IOException {
        if (!Files.isDirectory(parent(file))) {
            return;
        }
        boolean deleted = Files.deleteIfExists(file);
        deleteSiblings(file, name -> isTemporary(name, file.getFileName().toString()));
        if (deleted) {
            sync(parent(file));
        }
    }

    /**
     * Deletes what killed writers of a file have left, and keeps the file. It suits a user's
     * directory, because it takes only names with a long random number for its own.
     */
    public static void deleteUnfinished(Path file) throws IOException {
        if (Files.isDirectory(parent(file))) {
            var pattern =
                    Pattern.quote(file.getFileName() + ".")
                            + "\\d{10,}"
                            + Pattern.quote(TEMP_SUFFIX);
            deleteSiblings(file, name -> name.matches(pattern));
        }
    }

    private static void deleteSiblings(Path file, Predicate<String> names) throws IOException {
        try (var siblings =
                Files.newDirectoryStream(
                        parent(file), each -> names.test(each.getFileName().toString()))) {
            for (var sibling : siblings) {
                Files.deleteIfExists(sibling);
            }
        }
    }

    /** Returns whether a name is that of a temporary file for the file called {@code of}. */
    public static boolean isTemporary(String name, String of) {
        return name.startsWith(of)
                && name.substring(of.length()).matches("(\\.\\d+)?" + Pattern.quote(TEMP_SUFFIX));
    }

    public static void createDirectories(Path directory) throws IOException {
        syncAll(createUnsynced(directory));
    }

    /** Creates a directory with its parents, and returns the directories that got a new entry. */
    private static Set<Path> createUnsynced(Path directory) throws IOException {
        var changed = new LinkedHashSet<Path>();
        for (var each = directory.toAbsolutePath(); !Files.exists(each); each = parent(each)) {
            changed.add(parent(each));
        }
        Files.createDirectories(directory);
        return changed;
    }

    /** Syncs a file's content or a directory's entries, even on a thread that is shutting down. */
    public static void sync(Path path) throws IOException {
        boolean interrupted = Thread.interrupted();
        try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void syncAll(Collection<Path> paths) throws IOException {
        var all = List.copyOf(paths);
        if (all.size() == 1) {
            sync(all.getFirst());
            return;
        }
        try {
            for (int from = 0; from < all.size(); from += CONCURRENT_SYNCS) {
                Futures.forEachConcurrently(
                        all.subList(from, Math.min(all.size(), from + CONCURRENT_SYNCS)),
                        DurableFiles::syncUnchecked);
            }
        } catch (UncheckedIOException e) {
            throw new IOException(RootCause.message(e), e);
        }
    }

    private static void syncUnchecked(Path path) {
        try {
            sync(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path createTemporary(Path file, Mode mode) throws IOException {
        // Not Files.createTempFile, whose SecureRandom is slow to initialize in a new JVM.
        long unique = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        var temporary =
                Files.createFile(
                        file.resolveSibling(file.getFileName() + "." + unique + TEMP_SUFFIX),
                        PosixFilePermissions.asFileAttribute(mode.permissions()));
        // The umask may have narrowed them.
        return mode == Mode.PRIVATE
                ? temporary
                : Files.setPosixFilePermissions(temporary, mode.permissions());
    }

    private static Path parent(Path path) {
        return path.toAbsolutePath().resolveSibling("");
    }
}
