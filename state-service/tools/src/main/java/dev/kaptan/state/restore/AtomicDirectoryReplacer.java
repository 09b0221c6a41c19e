package dev.kaptan.state.restore;

import dev.kaptan.service.DurableFiles;
import dev.kaptan.state.codec.Fsync;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces several directories at any depth under one parent atomically, even across a crash. Each
 * new directory is first written as {@code NAME.restoring}. Creating the file {@code
 * restore-committed} commits all of them; if the renames are then interrupted, {@link #finish}
 * completes them.
 *
 * <p>The commit can first move directories aside, such as those that it replaces. An old directory
 * that is still in its place is then kept as {@code NAME.replaced}, or discarded.
 *
 * @param names all directories that may be replaced; nothing else under the parent is touched
 * @param remover deletes a tree if it exists, however deep it is
 */
public record AtomicDirectoryReplacer(Path parent, List<String> names, TreeRemover remover) {
    private static final Logger LOG = LoggerFactory.getLogger(AtomicDirectoryReplacer.class);

    /** Follows the names in the commit file if the old directories are not kept. */
    private static final String DISCARD = "/discard";

    /** Separates the source and the target of a move in the commit file. */
    private static final String TO = "\t";

    private static final String COMMITTED = "restore-committed";
    private static final String RESTORING = ".restoring";
    private static final String REPLACED = ".replaced";

    /** Deletes a directory tree. */
    public interface TreeRemover {
        void remove(Path directory) throws IOException;
    }

    /** A rename on one file system, relative to the parent. Its target must not exist. */
    public record Move(String from, String to) {}

    /** A file system change that is atomic or idempotent. */
    interface FileSystemStep {
        void run() throws IOException;
    }

    /** Creates and returns the empty staging directory that will become {@code name}. */
    public Path stage(String name) throws IOException {
        var staged = parent.resolve(name + RESTORING);
        remover.remove(staged);
        return Files.createDirectories(staged);
    }

    /**
     * Replaces the named directories with their staged versions. A directory that an earlier commit
     * has kept becomes {@code NAME.replaced-N}.
     *
     * @throws IOException if a member is running on one of them
     */
    public void commit(List<String> names) throws IOException {
        var moves = new ArrayList<Move>();
        for (var name : names) {
            int number = 1;
            while (Files.exists(parent.resolve(name + REPLACED + "-" + number))) {
                number++;
            }
            moves.add(new Move(name + REPLACED, name + REPLACED + "-" + number));
        }
        commit(moves, names, List.of());
    }

    /**
     * Like {@link #commit}, but makes the moves in their order, and deletes the old directories
     * that they leave.
     */
    public void commitAndDiscard(List<Move> moves, List<String> names) throws IOException {
        commit(moves, names, List.of(DISCARD));
    }

    private void commit(List<Move> moves, List<String> names, List<String> mode)
            throws IOException {
        for (var name : names) {
            requireUnused(parent.resolve(name));
        }
        var lines = new ArrayList<String>();
        moves.forEach(move -> lines.add(move.from() + TO + move.to()));
        lines.addAll(names);
        lines.addAll(mode);
        record(lines);
        finish();
    }

    private void record(List<String> lines) throws IOException {
        DurableFiles.write(parent.resolve(COMMITTED), String.join("\n", lines) + "\n");
    }

    /**
     * Completes an interrupted replacement if it was committed, and otherwise removes its
     * leftovers. Call this before using anything under the parent.
     */
    public void finish() throws IOException {
        for (var step : remainingSteps()) {
            step.run();
        }
    }

    List<FileSystemStep> remainingSteps() throws IOException {
        var steps = new ArrayList<FileSystemStep>();
        var committed = parent.resolve(COMMITTED);
        if (Files.exists(committed)) {
            var lines = Files.readAllLines(committed);
            var rest = lines.stream().filter(line -> !line.contains(TO)).toList();
            for (var line : lines) {
                if (line.contains(TO)) {
                    steps.add(() -> move(line.split(TO, 2)));
                }
            }
            if (!steps.isEmpty()) {
                // The sources of the moves exist again after the replacement.
                steps.add(() -> record(rest));
            }
            for (var name : rest) {
                if (!name.equals(DISCARD)) {
                    replace(name, rest.contains(DISCARD), steps);
                }
            }
            steps.add(() -> Fsync.sync(parent));
            steps.add(() -> DurableFiles.delete(committed));
        } else {
            for (var staged : stagedDirectories()) {
                steps.add(() -> removeLeftover(staged));
            }
        }
        return steps;
    }

    private void move(String[] names) throws IOException {
        var from = parent.resolve(names[0]);
        var to = parent.resolve(names[1]);
        if (Files.exists(from)) {
            DurableFiles.createDirectories(to.resolveSibling(""));
            DurableFiles.rename(from, to);
        }
    }

    /** Nothing depends on it, so it must not keep a cluster from starting. */
    private void removeLeftover(Path staged) {
        try {
            remover.remove(staged);
        } catch (IOException e) {
            LOG.warn("Failed to remove {}: {}", staged, e.toString());
        }
    }

    private void replace(String name, boolean discard, List<FileSystemStep> steps) {
        var target = parent.resolve(name);
        var staged = parent.resolve(name + RESTORING);
        var replaced = parent.resolve(name + REPLACED);
        if (!Files.exists(staged)) {
            return;
        }
        if (discard) {
            steps.add(() -> remover.remove(target));
        } else if (Files.exists(target)) {
            steps.add(() -> remover.remove(replaced));
            steps.add(() -> Files.move(target, replaced, StandardCopyOption.ATOMIC_MOVE));
        }
        steps.add(() -> DurableFiles.rename(staged, target));
    }

    private List<Path> stagedDirectories() {
        return names.stream()
                .map(name -> parent.resolve(name + RESTORING))
                .filter(Files::exists)
                .toList();
    }

    /** Fails if a running member holds the directory's lock file. */
    private static void requireUnused(Path directory) throws IOException {
        var lock = directory.resolve("lock");
        if (!Files.exists(lock)) {
            return;
        }
        try (var channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
            if (channel.tryLock() == null) {
                throw new IOException("a member is running on " + directory + ": stop it first");
            }
        }
    }
}
