package dev.kaptan.agent.csi;

import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.service.DurableFiles;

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
 * The directory of one CSI volume. It holds the driver's mount point and {@code vol_data.json},
 * which the agent writes before it calls the driver.
 *
 * @param directory the volume's directory
 * @param mountName the file name of the mount point that the driver creates
 */
record CsiVolumeDirectory(Path directory, String mountName) {
    private static final String DATA_FILE = "vol_data.json";
    private static final TypeReference<Map<String, String>> STRING_MAP = new TypeReference<>() {};

    /** Returns the volume directory that contains the given mount point. */
    static CsiVolumeDirectory of(Path path) {
        return new CsiVolumeDirectory(path.resolveSibling(""), path.getFileName().toString());
    }

    /** Returns the path that the driver creates, usually a mount point. */
    Path path() {
        return directory.resolve(mountName);
    }

    /** Reads {@code vol_data.json}. Returns null if the file is missing or malformed. */
    @Nullable CsiVolumeData read() throws IOException {
        try {
            var text = Files.readString(directory.resolve(DATA_FILE));
            return CsiVolumeData.of(JsonMapper.shared().readValue(text, STRING_MAP));
        } catch (NoSuchFileException | JacksonException unknown) {
            return null;
        }
    }

    void write(CsiVolumeData volumeData) throws IOException {
        DurableFiles.write(
                directory.resolve(DATA_FILE),
                JsonMapper.shared().writeValueAsString(volumeData.toMap()));
    }

    /**
     * Returns whether the driver has set up the volume, and no reboot or unmount has undone that.
     */
    boolean isDone(String boot) throws IOException {
        var volumeData = read();
        return volumeData != null
                && volumeData.done()
                && volumeData.boot().equals(boot)
                && !isUnmounted(volumeData);
    }

    private boolean isUnmounted(CsiVolumeData volumeData) throws IOException {
        return volumeData.mounted() && !isMounted();
    }

    boolean isMounted() throws IOException {
        return HostMounts.isMountPoint(path());
    }

    /**
     * Removes the directory after the driver has released the volume. Fails if the mount point is
     * still mounted or not empty, because it could contain user data.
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
        DurableFiles.delete(directory.resolve(DATA_FILE));
        Files.deleteIfExists(directory);
    }
}
