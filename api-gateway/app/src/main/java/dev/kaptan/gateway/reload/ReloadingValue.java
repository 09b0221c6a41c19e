package dev.kaptan.gateway.reload;

import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A value that is reloaded when its files change. Only {@link #poll} updates it, from a single
 * thread.
 */
final class ReloadingValue<T> implements Supplier<T> {

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingValue.class);

    private final List<Path> primaryFiles;
    private final Function<T, Collection<Path>> referencedFiles;
    private final ConfigLoader<T> reader;
    private final ReloadListener listener;

    /** The primary files and the files that they refer to. */
    private List<Path> files;

    /** The file contents from the last attempt to load {@link #value}, successful or not. */
    private List<ByteBuffer> tried;

    private List<ByteBuffer> seen;
    private volatile T value;

    /** Why the files are invalid, or null while they are valid. */
    private @Nullable String error;

    /**
     * Loads the initial value.
     *
     * @param referencedFiles returns the other files that a value was loaded from
     */
    ReloadingValue(
            List<Path> primaryFiles,
            Function<T, Collection<Path>> referencedFiles,
            ConfigLoader<T> reader,
            ReloadListener listener) {
        this.primaryFiles = List.copyOf(primaryFiles);
        this.referencedFiles = referencedFiles;
        this.reader = reader;
        this.listener = listener;
        this.files = this.primaryFiles;
        this.tried = contents();
        this.seen = tried;
        this.value = load(null);
    }

    @Override
    public T get() {
        return value;
    }

    /**
     * Reloads once a change has been stable for two polls, because a half-written file could lack a
     * rule that denies access. Invalid content is retried on every poll, because it may refer to a
     * file that does not exist yet.
     */
    void poll() {
        List<ByteBuffer> now = contents();
        boolean stable = now.equals(seen);
        seen = now;
        boolean changed = !now.equals(tried);
        if (stable && (changed || error != null)) {
            tried = now;
            reload(changed);
        }
    }

    private void reload(boolean changed) {
        try {
            value = load(value);
            error = null;
            LOG.info("Reloaded {}", files);
            listener.changed(true);
        } catch (RuntimeException | Error e) {
            String reason = reason(e);
            if (changed || !reason.equals(error)) {
                LOG.error(
                        "Failed to reload {}, keeping the previous configuration: {}",
                        files,
                        reason);
                listener.changed(false);
            }
            error = reason;
        }
    }

    /**
     * Loads the value. If it refers to new files, watches them and loads it again, because they may
     * have changed in between.
     */
    private T load(@Nullable T before) {
        T created = reader.read(before);
        var all = new ArrayList<>(primaryFiles);
        all.addAll(referencedFiles.apply(created));
        if (all.equals(files)) {
            return created;
        }
        files = all;
        tried = contents();
        seen = tried;
        return reader.read(created);
    }

    private static String reason(Throwable failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    /** Returns the content of each file. An unreadable file counts as empty. */
    private List<ByteBuffer> contents() {
        var contents = new ArrayList<ByteBuffer>();
        for (Path file : files) {
            try {
                contents.add(ByteBuffer.wrap(FileLimit.SETTINGS.readBytes(file)));
            } catch (IOException e) {
                contents.add(ByteBuffer.allocate(0));
            }
        }
        return contents;
    }
}
