package dev.kaptan.agent.csi;

import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Selects the location of the node's {@link KubeletDirectory} and records it in the data directory,
 * so that a changed or dropped setting does not lose track of mounted volumes.
 */
public final class KubeletDirectorySelector {
    private static final Logger LOG = LoggerFactory.getLogger(KubeletDirectorySelector.class);
    private static final String RECORD_FILE = "kubelet-dir";

    private KubeletDirectorySelector() {}

    /**
     * Creates and returns the configured kubelet directory. Returns the previously used one instead
     * while it still contains volumes.
     *
     * @param data the agent's data directory
     * @param desired the configured directory; null for {@code kubelet} in the data directory
     */
    public static KubeletDirectory select(Path data, @Nullable Path desired) throws IOException {
        var usual = absolute(data.resolve("kubelet"));
        var chosen = desired == null ? usual : absolute(desired);
        var noted = readRecorded(data);
        var place = noted != null && hasVolumes(noted) ? noted : chosen;
        if (!place.equals(chosen)) {
            LOG.warn(
                    "Drivers have mounted volumes in {}: the node keeps this directory and switches"
                            + " to {} when it starts without such volumes",
                    place,
                    chosen);
        }
        var directory = new KubeletDirectory(place);
        directory.create();
        if (!place.equals(noted)) {
            DurableFiles.write(data.resolve(RECORD_FILE), place + "\n");
        }
        return directory;
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static boolean hasVolumes(Path directory) throws IOException {
        return !new KubeletDirectory(directory).published().isEmpty();
    }

    private static @Nullable Path readRecorded(Path data) throws IOException {
        try {
            var text = Files.readString(data.resolve(RECORD_FILE)).strip();
            return text.isEmpty() ? null : Path.of(text);
        } catch (NoSuchFileException first) {
            return null;
        }
    }
}
