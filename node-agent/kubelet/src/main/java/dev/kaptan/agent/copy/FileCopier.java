package dev.kaptan.agent.copy;

import dev.kaptan.agent.copy.DirectoryCopier.AbortCheck;
import dev.kaptan.agent.tree.FileStat;
import dev.kaptan.linux.DirectoryEntry;
import dev.kaptan.linux.FileName;
import dev.kaptan.linux.NativeFileDescriptor;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Copies single files and symlinks.
 *
 * @param links gets a link to the copy of each file with several names, so that no table is needed
 */
record FileCopier(NativeFileDescriptor links, AbortCheck abortCheck) {

    private static final int CHUNK_BYTES = 32 << 20;

    /**
     * @param held a regular file or a symlink
     * @param to does not exist
     */
    void copy(NativeFileDescriptor held, FileStat stat, DirectoryEntry to) throws IOException {
        abortCheck.check();
        if (stat.isLink()) {
            to.createSymlink(held.entry(FileName.SELF).readSymlink());
            to.setOwner(stat.owner(), stat.group());
        } else if (stat.links() > 1) {
            copyHardLink(held, stat, to);
        } else {
            copyRegularFile(held, stat, to);
        }
    }

    private void copyHardLink(NativeFileDescriptor held, FileStat stat, DirectoryEntry to)
            throws IOException {
        var version =
                stat.key().device()
                        + "-"
                        + stat.key().inode()
                        + "-"
                        + stat.changed().to(TimeUnit.NANOSECONDS);
        var first = links.entry(new FileName(version));
        switch (first.linkAs(to)) {
            case CREATED -> {}
            case TOO_MANY_LINKS -> first.renameTo(to); // no room for the additional link
            case NO_SUCH_FILE -> {
                copyRegularFile(held, stat, to);
                to.linkAs(first);
            }
        }
    }

    private void copyRegularFile(NativeFileDescriptor held, FileStat stat, DirectoryEntry to)
            throws IOException {
        try (var from = held.reopen(to.name());
                var copy = to.create()) {
            if (!copy.cloneFrom(from)) {
                copyChunks(from, copy, stat.size());
            }
            FileMetadata.of(from, stat).applyTo(copy);
        }
    }

    /** Copies a file's data, skipping holes. Data appended during the copy is not copied. */
    private void copyChunks(NativeFileDescriptor from, NativeFileDescriptor into, long size)
            throws IOException {
        long written = 0;
        while (written < size) {
            long at = from.seekData(written);
            long end = at < 0 ? at : Math.min(from.seekHole(at), size);
            long copied =
                    end <= at ? 0 : from.copyTo(into, at, (int) Math.min(end - at, CHUNK_BYTES));
            if (copied == 0) {
                into.resize(size); // it ends with a hole, or it was truncated
                return;
            }
            written = at + copied;
            if (written < size) {
                abortCheck.check();
            }
        }
    }
}
