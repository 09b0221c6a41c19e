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
 * Fills directories of this node with what others hold, in the background. A directory is there
 * only once it is whole: after a crash the copy begins anew when it is asked for again.
 */
public final class VolumeCopier {

    /** A directory by its kind and name. */
    public record DirectoryRef(VolumeDirectoryStore folder, String name) {}

    /** Somebody else uses the directory. The message is for users. */
    public static final class BusyException extends IOException {
        private static final long serialVersionUID = 1L;

        BusyException(String message) {
            super(message);
        }
    }

    private static final class CopyTask {
        final DirectoryRef source;
        final CountDownLatch ended = new CountDownLatch(1);
        volatile boolean unwanted;
        volatile @Nullable IOException failure;

        CopyTask(DirectoryRef source) {
            this.source = source;
        }
    }

    private final Executor threads;
    private final BooleanSupplier shortOfDisk;
    private final Duration patience;
    private final Map<DirectoryRef, CopyTask> copies = new HashMap<>();
    private final Set<DirectoryRef> removals = new HashSet<>();

    /**
     * @param threads how many copies are made at a time
     * @param shortOfDisk whether the node needs what is left of its disk for other things
     * @param patience with copies that shall end because nobody wants them any more
     */
    public VolumeCopier(Executor threads, BooleanSupplier shortOfDisk, Duration patience) {
        this.threads = threads;
        this.shortOfDisk = shortOfDisk;
        this.patience = patience;
    }

    /**
     * Whether the target holds a copy of the source. If not, one is made, or goes on. Returns at
     * once; ask again.
     *
     * @throws IOException saying why the last try failed, once; the next call tries again
     */
    public synchronized boolean isDone(DirectoryRef source, DirectoryRef target) throws IOException {
        for (var place : List.of(source, target)) {
            if (removals.contains(place)) {
                throw new BusyException(place.name() + " is being removed");
            }
        }
        var known = copies.get(target);
        if (known == null) { // else the source is still in use, even if the target is whole
            if (Files.isDirectory(target.folder().path(target.name()))) {
                return true;
            }
            requireThere(source);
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

    private static void requireThere(DirectoryRef place) throws IOException {
        if (!Files.isDirectory(place.folder().path(place.name()))) {
            throw new NoSuchFileException(place.name(), null, "this node has no such directory");
        }
    }

    private void run(CopyTask copy, DirectoryRef target) {
        @Nullable IOException failure = null;
        try {
            var unfinished = target.folder().begin(target.name());
            var source = copy.source.folder().path(copy.source.name());
            DirectoryCopier.copy(source, unfinished, () -> look(copy));
            target.folder().finish(target.name());
        } catch (IOException e) {
            failure = e;
        } catch (RuntimeException e) {
            failure = new IOException(e);
        }
        if (failure != null) {
            giveUp(target, failure);
        }
        end(copy, target, failure);
    }

    private void look(CopyTask copy) throws IOException {
        if (copy.unwanted) {
            throw new IOException("nobody wants the copy any more");
        }
        if (shortOfDisk.getAsBoolean()) {
            throw new IOException(
                    "no space left for the copy: the node needs the rest of its disk for its Pods");
        }
    }

    /** What was copied takes room that the failure may be about. */
    private static void giveUp(DirectoryRef target, IOException why) {
        try {
            target.folder().abandon(target.name());
        } catch (IOException left) {
            why.addSuppressed(left);
        }
    }

    private synchronized void end(CopyTask copy, DirectoryRef target, @Nullable IOException failure) {
        if (failure == null || copy.unwanted) {
            copies.remove(target, copy);
        } else {
            copy.failure = failure;
        }
        copy.ended.countDown();
    }

    /**
     * Removes a directory, or what there is of it.
     *
     * @throws BusyException while it is being copied to another one
     */
    public void remove(DirectoryRef place) throws IOException {
        var own = beginRemoval(place);
        try {
            if (own != null && !isOver(own)) {
                throw new BusyException(place.name() + " is still being made");
            }
            place.folder().abandon(place.name());
            place.folder().remove(place.name());
        } finally {
            endRemoval(place);
        }
    }

    /** From here on no copy of it or to it begins. Returns the one that must end first. */
    private synchronized @Nullable CopyTask beginRemoval(DirectoryRef place) throws BusyException {
        requireUnused(place);
        if (!removals.add(place)) {
            throw new BusyException(place.name() + " is being removed");
        }
        var own = copies.get(place);
        if (own != null) {
            own.unwanted = true;
            if (own.failure != null) {
                copies.remove(place);
            }
        }
        return own;
    }

    private synchronized void endRemoval(DirectoryRef place) {
        removals.remove(place);
    }

    private void requireUnused(DirectoryRef place) throws BusyException {
        for (var copy : copies.entrySet()) {
            if (copy.getValue().source.equals(place) && copy.getValue().failure == null) {
                throw new BusyException(
                        "%s is being copied to %s".formatted(place.name(), copy.getKey().name()));
            }
        }
    }

    private boolean isOver(CopyTask copy) {
        try {
            return copy.ended.await(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
