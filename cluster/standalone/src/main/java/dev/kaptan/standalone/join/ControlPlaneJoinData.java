package dev.kaptan.standalone.join;

import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.pki.ControlPlaneKeys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The configuration and keys that a cluster gives to a new control plane node.
 *
 * @param serviceRange the Service CIDR
 */
public record ControlPlaneJoinData(
        ControlPlaneConfig plane, ControlPlaneKeys keys, String serviceRange) {

    private static final String IN_PROGRESS_MARKER = "joining-control-plane";

    /**
     * Saves the configuration and keys. If a crash interrupts this, the next start rejects the
     * partial result.
     */
    public void save(Path dataDirectory) throws IOException {
        var mark = dataDirectory.resolve(IN_PROGRESS_MARKER);
        DurableFiles.write(mark, "");
        keys.write(dataDirectory);
        plane.write(dataDirectory);
        DurableFiles.delete(mark);
    }

    /**
     * Returns whether {@link #save} was interrupted. Starting with the keys but no configuration
     * would create a separate cluster.
     */
    public static boolean isPartiallySaved(Path dataDirectory) {
        return Files.exists(dataDirectory.resolve(IN_PROGRESS_MARKER));
    }
}
