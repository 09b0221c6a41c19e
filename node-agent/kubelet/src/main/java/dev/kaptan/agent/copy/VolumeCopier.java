package dev.kaptan.agent.copy;

import dev.kaptan.agent.volume.VolumeDirectoryStore;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Copies volume and snapshot directories on this node in the background. A target directory appears
 * only once it is complete; after a crash, the copy restarts on the next request.
 */
public final class VolumeCopier {

    /** Identifies a volume or snapshot directory by its store and name. */
    public record DirectoryRef(VolumeDirectoryStore store, String name) {}

    /** Thrown when another operation is using the directory. The message is shown to users. */
    public static final class BusyException extends IOException {
        private static final long serialVersionUID = 1L;

        BusyException(String message) {
            super(message);
        }
    }

    private static final class CopyTask {
        final DirectoryRef source;
        final CountDownLatch ended = new CountDownLatch(1);
        volatile boolean cancelled;
        volatile @Nullable IOException failure;

        CopyTask(DirectoryRef source) {
            this.source = source;
        }
    }

    private final AtomicVolumeCopy atomicCopy;
    private final Executor threads;
    private final BooleanSupplier lowOnDisk;
    private final Duration timeout;
    private final Map<DirectoryRef, CopyTask> copies = new HashMap<>();
    private final Set<DirectoryRef> removals = new HashSet<>();

    /**
     * @param threads runs the copies and thereby limits their concurrency
     * @param lowOnDisk whether the node is low on disk space, which aborts running copies
     * @param timeout how long to wait for a cancelled copy to stop
     */
    public VolumeCopier(
            AtomicVolumeCopy atomicCopy,
            Executor threads,
            BooleanSupplier lowOnDisk,
            Duration timeout) {
        this.atomicCopy = atomicCopy;
        this.threads = threads;
        this.lowOnDisk = lowOnDisk;
        this.timeout = timeout;
    }

    /**
     * Returns whether the target is a complete copy of the source. If not, starts the copy unless
     * it is already running. Does not block, so callers must poll.
     *
     * @throws IOException if the last attempt failed; the next call starts a new attempt
     */
    public synchronized boolean ensureCopied(DirectoryRef source, DirectoryRef target)
            throws IOException {
        for (var directoryRef : List.of(source, target)) {
            if (removals.contains(directoryRef)) {
                throw new BusyException(directoryRef.name() + " is being removed");
            }
        }
        var known = copies.get(target);
        if (known == null) { // otherwise the source is still in use, even if the target is complete
            if (Files.isDirectory(target.store().path(target.name()))) {
                return true;
            }
            requireExists(source);
            var copy = new CopyTask(source);
            copies.put(target, copy);
            threads.execute(() -> run(copy, target));
            return false;
        }
        var failure = known.failure;
        if (failure != null) {
            copies.remove(target);
            throw failure;
        }
        return false;
    }

    /** Cancels the copies, so that none keeps Pods paused after its agent has stopped. */
    public void cancelAll() {
        List<CopyTask> running;
        synchronized (this) {
            running = List.copyOf(copies.values());
        }
        running.forEach(copy -> copy.cancelled = true);
        running.forEach(this::awaitEnd);
    }

    private static void requireExists(DirectoryRef directoryRef) throws IOException {
        if (!Files.isDirectory(directoryRef.store().path(directoryRef.name()))) {
            throw new NoSuchFileException(
                    directoryRef.name(), null, "this node has no such directory");
        }
    }

    private void run(CopyTask copy, DirectoryRef target) {
        @Nullable IOException failure = null;
        try {
            atomicCopy.stage(copy.source, target, () -> checkAborted(copy));
            target.store().commitStaging(target.name());
        } catch (IOException e) {
            failure = e;
        } catch (RuntimeException e) {
            failure = new IOException(e);
        }
        if (failure != null) {
            discardPartialCopy(target, failure);
        }
        end(copy, target, failure);
    }

    private void checkAborted(CopyTask copy) throws IOException {
        if (copy.cancelled) {
            throw new IOException("the copy was cancelled");
        }
        if (lowOnDisk.getAsBoolean()) {
            throw new IOException(
                    "no space left for the copy: the node needs the rest of its disk for its Pods");
        }
    }

    /**
     * Deletes the partial copy to free disk space, since a full disk may have caused the failure.
     */
    private static void discardPartialCopy(DirectoryRef target, IOException why) {
        try {
            target.store().discardStaging(target.name());
        } catch (IOException left) {
            why.addSuppressed(left);
        }
    }

    private synchronized void end(
            CopyTask copy, DirectoryRef target, @Nullable IOException failure) {
        if (failure == null || copy.cancelled) {
            copies.remove(target, copy);
        } else {
            copy.failure = failure;
        }
        copy.ended.countDown();
    }

    /**
     * Removes a volume or snapshot directory, including any partial copy.
     *
     * @throws BusyException if the directory is still in use by a copy
     */
    public void remove(DirectoryRef directoryRef) throws IOException {
        var own = beginRemoval(directoryRef);
        try {
            if (own != null && !awaitEnd(own)) {
                throw new BusyException(directoryRef.name() + " is still being created");
            }
            directoryRef.store().discardStaging(directoryRef.name());
            directoryRef.store().remove(directoryRef.name());
        } finally {
            endRemoval(directoryRef);
        }
    }

    /**
     * Blocks new copies from or to the directory. Cancels and returns any copy that is writing to
     * it.
     */
    private synchronized @Nullable CopyTask beginRemoval(DirectoryRef directoryRef)
            throws BusyException {
        requireUnused(directoryRef);
        if (!removals.add(directoryRef)) {
            throw new BusyException(directoryRef.name() + " is being removed");
        }
        var own = copies.get(directoryRef);
        if (own != null) {
            own.cancelled = true;
            if (own.failure != null) {
                copies.remove(directoryRef);
            }
        }
        return own;
    }

    private synchronized void endRemoval(DirectoryRef directoryRef) {
        removals.remove(directoryRef);
    }

    private void requireUnused(DirectoryRef directoryRef) throws BusyException {
        for (var copy : copies.entrySet()) {
            if (copy.getValue().source.equals(directoryRef) && copy.getValue().failure == null) {
                throw new BusyException(
                        "%s is being copied to %s"
                                .formatted(directoryRef.name(), copy.getKey().name()));
            }
        }
    }

    private boolean awaitEnd(CopyTask copy) {
        try {
            return copy.ended.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
