package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.CheckpointFile;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Decides where the node's {@link KubeletDirectory} lies. The agent notes it in its data directory:
 * a setting that changes or is forgotten must not make it forget what drivers have mounted.
 */
public final class KubeletDirectorySelector {
    private static final Logger LOG = LoggerFactory.getLogger(KubeletDirectorySelector.class);
    private static final String NOTE = "kubelet-dir";

    private KubeletDirectorySelector() {}

    /**
     * Makes the directory that is wanted, unless volumes lie in the one that the node had before:
     * then it keeps that.
     *
     * @param data the agent's data directory
     * @param wanted null for {@code kubelet} in the data directory
     */
    public static KubeletDirectory make(Path data, @Nullable Path wanted) throws IOException {
        var usual = full(data.resolve("kubelet"));
        var chosen = wanted == null ? usual : full(wanted);
        var noted = noted(data);
        var before = noted == null ? usual : noted;
        // Agents of earlier versions noted nothing, so that the wanted one may be the old one.
        boolean stays = hasVolumes(before) && (noted != null || !hasVolumes(chosen));
        var place = stays ? before : chosen;
        if (!place.equals(chosen)) {
            LOG.warn(
                    "drivers have mounted volumes in {}: the node keeps this directory, and takes"
                            + " {} when it starts without such volumes",
                    place,
                    chosen);
        }
        var directory = new KubeletDirectory(place);
        directory.make();
        if (!place.equals(noted)) {
            CheckpointFile.write(data.resolve(NOTE), place + "\n");
        }
        return directory;
    }

    private static Path full(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static boolean hasVolumes(Path directory) throws IOException {
        return !new KubeletDirectory(directory).published().isEmpty();
    }

    private static @Nullable Path noted(Path data) throws IOException {
        try {
            var text = Files.readString(data.resolve(NOTE)).strip();
            return text.isEmpty() ? null : Path.of(text);
        } catch (NoSuchFileException first) {
            return null;
        }
    }
}
