package dev.kaptan.gateway.reload;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** What some files say. Only {@link #look} changes it, which one thread calls. */
final class ReloadingValue<T> implements Supplier<T> {

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingValue.class);

    private final List<Path> named;
    private final Function<T, Collection<Path>> further;
    private final ConfigLoader<T> reader;
    private final ReloadListener listener;

    /** Those that were named, and those that they name. */
    private List<Path> files;

    /** What {@link #value} was made of, or could not be made of. */
    private List<ByteBuffer> tried;

    private List<ByteBuffer> seen;
    private volatile T value;

    /** Why the files cannot be used; null while they can. */
    private @Nullable String fault;

    /**
     * @param further files that a value was made of, too
     */
    ReloadingValue(
            List<Path> named,
            Function<T, Collection<Path>> further,
            ConfigLoader<T> reader,
            ReloadListener listener) {
        this.named = List.copyOf(named);
        this.further = further;
        this.reader = reader;
        this.listener = listener;
        this.files = this.named;
        this.tried = contents();
        this.seen = tried;
        this.value = made(null);
    }

    @Override
    public T get() {
        return value;
    }

    /**
     * Takes up a change once it has been there for two looks: somebody may still write, and half of
     * a file may lack the rule that keeps people out. What cannot be used is tried again with each
     * look, for it may name a file that is still to come.
     */
    void look() {
        List<ByteBuffer> now = contents();
        boolean rests = now.equals(seen);
        seen = now;
        boolean changed = !now.equals(tried);
        if (rests && (changed || fault != null)) {
            tried = now;
            read(changed);
        }
    }

    private void read(boolean changed) {
        try {
            value = made(value);
            fault = null;
            LOG.info("took up the changed {}", files);
            listener.changed(true);
        } catch (RuntimeException | Error e) {
            String reason = reason(e);
            if (changed || !reason.equals(fault)) {
                LOG.error("what {} said before goes on, for it cannot be used: {}", files, reason);
                listener.changed(false);
            }
            fault = reason;
        }
    }

    /** Reads again where there are further files: they may have changed before they were known. */
    private T made(@Nullable T before) {
        T made = reader.read(before);
        var all = new ArrayList<>(named);
        all.addAll(further.apply(made));
        if (all.equals(files)) {
            return made;
        }
        files = all;
        tried = contents();
        seen = tried;
        return reader.read(made);
    }

    private static String reason(Throwable failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    /** A file that cannot be read counts as an empty one. */
    private List<ByteBuffer> contents() {
        var contents = new ArrayList<ByteBuffer>();
        for (Path file : files) {
            try {
                contents.add(ByteBuffer.wrap(Files.readAllBytes(file)));
            } catch (IOException e) {
                contents.add(ByteBuffer.allocate(0));
            }
        }
        return contents;
    }
}
