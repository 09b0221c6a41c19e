package dev.kaptan.agent.resize;

import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.Function;

/** Persists allocated resources across agent restarts, in one checkpoint file per resized Pod. */
public final class AllocationCheckpoints {
    private final Function<String, @Nullable Path> file;

    /**
     * @param file returns a Pod's checkpoint file by UID, or null to save nothing
     */
    public AllocationCheckpoints(Function<String, @Nullable Path> file) {
        this.file = file;
    }

    PodAllocation read(String uid) {
        var path = file.apply(uid);
        if (path == null) {
            return PodAllocation.NONE;
        }
        try {
            var properties = new Properties();
            properties.load(new StringReader(Files.readString(path)));
            return PodAllocation.read(properties);
        } catch (NoSuchFileException neverResized) {
            return PodAllocation.NONE;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(String uid, PodAllocation allocation) {
        var path = file.apply(uid);
        if (path == null) {
            return;
        }
        var text = new StringWriter();
        try {
            allocation.write().store(text, null);
            if (!Files.isDirectory(path.resolveSibling(""))) {
                throw new NoSuchFileException(
                        path.toString()); // do not recreate a removed Pod's directory
            }
            DurableFiles.write(path, text.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
