package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.CheckpointFile;
import dev.kaptan.runtime.host.HostMounts;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;

/**
 * A directory for one volume: the driver's part of it, and beside that the agent's note of what it
 * asked the driver for. The note is written before the driver is asked.
 *
 * @param directory of the volume
 * @param part the name of what the driver makes in it
 */
record CsiVolumeDirectory(Path directory, String part) {
    private static final String NOTE = "vol_data.json";
    private static final TypeReference<Map<String, String>> TEXTS = new TypeReference<>() {};

    /** By what {@link #path} tells. */
    static CsiVolumeDirectory of(Path path) {
        return new CsiVolumeDirectory(path.resolveSibling(""), path.getFileName().toString());
    }

    /** What the driver makes: a mount, as a rule. */
    Path path() {
        return directory.resolve(part);
    }

    /** Null where there is none, or none that can be read. */
    @Nullable CsiVolumeData read() throws IOException {
        try {
            var text = Files.readString(directory.resolve(NOTE));
            return CsiVolumeData.of(JsonMapper.shared().readValue(text, TEXTS));
        } catch (NoSuchFileException | JacksonException unknown) {
            return null;
        }
    }

    void write(CsiVolumeData note) throws IOException {
        CheckpointFile.write(
                directory.resolve(NOTE), JsonMapper.shared().writeValueAsString(note.texts()));
    }

    /** Whether the driver has done its part, and nothing has undone it since. */
    boolean isDone(String boot) throws IOException {
        var note = read();
        return note != null && note.done() && note.boot().equals(boot) && !isUnmounted(note);
    }

    private boolean isUnmounted(CsiVolumeData note) throws IOException {
        return note.mounted() && !isMounted();
    }

    boolean isMounted() throws IOException {
        return HostMounts.has(path());
    }

    /**
     * Removes the place after the driver has undone its part. Only an empty directory is removed,
     * or the empty file at which a device was: whatever else is there may be somebody's data.
     */
    void remove() throws IOException {
        if (isMounted()) {
            throw new IOException(path() + " is still mounted");
        }
        if (Files.isRegularFile(path(), LinkOption.NOFOLLOW_LINKS) && Files.size(path()) > 0) {
            throw new IOException(path() + " is not mounted and not empty");
        }
        try {
            Files.deleteIfExists(path());
        } catch (DirectoryNotEmptyException filled) {
            throw new IOException(path() + " is not mounted and not empty", filled);
        }
        CheckpointFile.delete(directory.resolve(NOTE));
        Files.deleteIfExists(directory);
    }
}
