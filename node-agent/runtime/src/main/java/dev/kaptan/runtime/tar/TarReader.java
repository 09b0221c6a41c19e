package dev.kaptan.runtime.tar;

import dev.kaptan.runtime.tar.TarEntry.Kind;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;

/** Reads an untrusted tar archive entry by entry, with bounded memory. */
public final class TarReader {
    private final GuardedTarInputStream archive;

    public TarReader(InputStream in) {
        archive = new GuardedTarInputStream(in);
    }

    /**
     * Returns the next entry, or null at the end; unread content of the previous entry is skipped.
     */
    public @Nullable TarEntry next() throws IOException {
        var entry = archive.getNextEntry();
        return entry == null
                ? null
                : new TarEntry(
                        entry.getName(),
                        kind(entry),
                        entry.getLinkName(),
                        entry.getSize(),
                        entry.getMode(),
                        (int) entry.getLongUserId(),
                        (int) entry.getLongGroupId(),
                        entry.getLastModifiedTime().to(TimeUnit.SECONDS));
    }

    /** Returns the content of the current entry. */
    public InputStream content() {
        return archive;
    }

    /**
     * Returns the entry's kind. A regular entry with a trailing slash is a directory, as in old
     * archives.
     */
    private static Kind kind(TarArchiveEntry entry) {
        return switch (entry.getLinkFlag()) {
            case TarConstants.LF_NORMAL, TarConstants.LF_OLDNORM, TarConstants.LF_CONTIG ->
                    entry.isDirectory() ? Kind.DIRECTORY : Kind.FILE;
            case TarConstants.LF_LINK -> Kind.HARD_LINK;
            case TarConstants.LF_SYMLINK -> Kind.SYMBOLIC_LINK;
            case TarConstants.LF_DIR -> Kind.DIRECTORY;
            default -> Kind.OTHER;
        };
    }
}
