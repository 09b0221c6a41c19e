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
 * <p>Each old directory is kept as {@code NAME.replaced} until the next replacement.
 *
 * @param names all directories that may be replaced; nothing else under the parent is touched
 * @param remover deletes a tree if it exists, however deep it is
 */
public record AtomicDirectoryReplacer(Path parent, List<String> names, TreeRemover remover) {
    private static final Logger LOG = LoggerFactory.getLogger(AtomicDirectoryReplacer.class);

    /** Follows the names in the commit file if the old directories are not kept. */
    private static final String DISCARD = "/discard";

    private static final String COMMITTED = "restore-committed";
    private static final String RESTORING = ".restoring";
    private static final String REPLACED = ".replaced";

    /** Deletes a directory tree. */
    public interface TreeRemover {
        void remove(Path directory) throws IOException;
    }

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
     * Replaces the named directories with their staged versions.
     *
     * @throws IOException if a member is running on one of them
     */
    public void commit(List<String> names) throws IOException {
        commit(names, "");
    }

    /** Like {@link #commit}, but deletes the old directories and keeps those replaced before. */
    public void commitAndDiscard(List<String> names) throws IOException {
        commit(names, DISCARD + "\n");
    }

    private void commit(List<String> names, String mode) throws IOException {
        for (var name : names) {
            requireUnused(parent.resolve(name));
        }
        DurableFiles.write(parent.resolve(COMMITTED), String.join("\n", names) + "\n" + mode);
        finish();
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
            var lines = new ArrayList<>(Files.readAllLines(committed));
            boolean discard = lines.remove(DISCARD);
            for (var name : lines) {
                replace(name, discard, steps);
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
