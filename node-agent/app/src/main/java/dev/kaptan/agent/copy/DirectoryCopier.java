package dev.kaptan.agent.copy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotLinkException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;

/**
 * Copies a directory that containers may write to meanwhile, perhaps with malice. Each file is held
 * by its open parent, and compared with what its name stood for before, so that no link put in its
 * place leads out of the volume.
 *
 * <p>Owners, modes, times, holes, hard links and attributes of users are those of the source; links
 * are copied as they are. Where the file system can, files share their blocks. Pipes, sockets,
 * devices and what is mounted below the directory are left out.
 */
final class DirectoryCopier {
    private static final int DEEPEST = 500;
    private static final int PATIENCE = 100;

    /** Of names that files have in common; in bytes, about. */
    private static final long MOST_REMEMBERED = 32 << 20;

    private static final int ENTRY = 200;
    private static final long PIECE = 32 << 20;
    private static final FileAttribute<?> CLOSED =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    /** Is asked before each file and each larger piece of one; ends the copy by an exception. */
    interface AbortCheck {
        void look() throws IOException;
    }

    private final AbortCheck watch;
    private final UserXattrCopier userAttributes;
    private final Map<FileStat.InodeKey, Path> linked = new HashMap<>();
    private long remembered;
    private final long device;

    private DirectoryCopier(AbortCheck watch, UserXattrCopier userAttributes, long device) {
        this.watch = watch;
        this.userAttributes = userAttributes;
        this.device = device;
    }

    /**
     * @param source no container can replace it itself
     * @param target is not there; containers cannot reach it
     * @throws IOException at the first file that cannot be copied; what was copied is left
     */
    static void copy(Path source, Path target, AbortCheck watch) throws IOException {
        try (var held = NativeFile.hold(source)) {
            if (held == null) {
                throw new NoSuchFileException(source.toString());
            }
            var facts = FileStat.of(held.path());
            var users = UserXattrCopier.between(source, target.resolveSibling(""));
            var copy = new DirectoryCopier(watch, users, facts.key().device());
            copy.directory(held, facts, target, target, 0);
        }
        try (var done = NativeFile.read(target)) {
            done.sync();
        }
    }

    /**
     * @param to where it is made, by the open parent
     * @param place the same by its whole path
     */
    private void directory(NativeFile from, FileStat facts, Path to, Path place, int depth)
            throws IOException {
        if (depth > DEEPEST) {
            throw new IOException("directories lie deeper in each other than " + DEEPEST);
        }
        Files.createDirectory(to, CLOSED);
        try (var into = NativeFile.hold(to)) {
            if (into == null) {
                throw new NoSuchFileException(place.toString());
            }
            if (facts.key().device() == device) {
                entries(from, into, place, depth);
            }
            finish(from, facts, into.path());
        }
    }

    /** Who fills a volume must not fill the agent's memory. */
    private void remember(FileStat.InodeKey key, Path place) throws IOException {
        remembered += ENTRY + 2L * place.toString().length();
        if (remembered > MOST_REMEMBERED) {
            throw new IOException("too many files have several names");
        }
        linked.put(key, place);
    }

    private void entries(NativeFile from, NativeFile into, Path place, int depth) throws IOException {
        try (var entries = Files.newDirectoryStream(from.path())) {
            for (var entry : entries) {
                watch.look();
                var name = entry.getFileName();
                entry(entry, into.path().resolve(name), place.resolve(name), depth + 1);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /** Programs often put a new file in the place of one: then that one counts. */
    private void entry(Path from, Path to, Path place, int depth) throws IOException {
        for (int tries = 0; tries < PATIENCE; tries++) {
            try {
                var facts = FileStat.ofLink(from);
                if (facts.isLink() ? link(from, facts, to) : file(from, facts, to, place, depth)) {
                    return;
                }
            } catch (NoSuchFileException gone) {
                if (!Files.exists(from, LinkOption.NOFOLLOW_LINKS)) {
                    return;
                }
            }
        }
        throw new IOException(from.getFileName() + " is replaced all the time");
    }

    /** False if something else has taken its place. */
    private static boolean link(Path from, FileStat facts, Path to) throws IOException {
        try {
            Files.createSymbolicLink(to, Files.readSymbolicLink(from));
        } catch (NotLinkException replaced) {
            return false;
        }
        facts.own(to);
        return true;
    }

    private boolean file(Path from, FileStat facts, Path to, Path place, int depth)
            throws IOException {
        if (!facts.isDirectory() && !facts.isRegular()) {
            return true;
        }
        try (var held = NativeFile.hold(from)) {
            if (held == null || !FileStat.of(held.path()).key().equals(facts.key())) {
                return false;
            }
            if (facts.isDirectory()) {
                directory(held, facts, to, place, depth);
            } else if (!isLinked(facts, to)) {
                content(held, to);
                finish(held, facts, to);
                if (facts.links() > 1) {
                    remember(facts.key(), place);
                }
            }
            return true;
        }
    }

    private boolean isLinked(FileStat facts, Path to) throws IOException {
        var first = facts.links() > 1 ? linked.get(facts.key()) : null;
        if (first == null) {
            return false;
        }
        Files.createLink(to, first);
        return true;
    }

    private void finish(NativeFile from, FileStat facts, Path to) throws IOException {
        userAttributes.copy(from.path(), to);
        facts.own(to);
        Files.setAttribute(to, "unix:mode", facts.mode());
        Files.getFileAttributeView(to, BasicFileAttributeView.class)
                .setTimes(facts.modified(), null, null);
    }

    private void content(NativeFile held, Path to) throws IOException {
        try (var from = NativeFile.read(held.path());
                var into = NativeFile.create(to)) {
            if (!into.cloneFrom(from)) {
                pieces(from, into);
            }
        }
    }

    /** Writes no holes. What is added to the file meanwhile is left out. */
    private void pieces(NativeFile from, NativeFile into) throws IOException {
        try (var source = FileChannel.open(from.path(), StandardOpenOption.READ);
                var target = FileChannel.open(into.path(), StandardOpenOption.WRITE)) {
            long size = source.size();
            into.resize(size);
            long at = from.data(0);
            while (at >= 0 && at < size) {
                watch.look();
                long end = Math.min(Math.min(from.hole(at), size), at + PIECE);
                long copied = source.transferTo(at, end - at, target.position(at));
                if (copied <= 0) {
                    return; // it was shortened
                }
                at = from.data(at + copied);
            }
        }
    }
}
