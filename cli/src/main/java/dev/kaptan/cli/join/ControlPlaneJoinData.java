package dev.kaptan.cli.join;

import dev.kaptan.cli.pki.ControlPlaneKeys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a cluster gives to a machine that is to serve it, too.
 *
 * @param serviceRange of the Services' own addresses
 */
public record ControlPlaneJoinData(ControlPlaneConfig plane, ControlPlaneKeys keys, String serviceRange) {

    private static final String UNFINISHED = "joining-control-plane";

    /** Keeps what the machine needs to serve; what a crash leaves of it is refused by the start. */
    public void keep(Path dataDirectory) throws IOException {
        var mark = dataDirectory.resolve(UNFINISHED);
        Files.writeString(mark, "");
        keys.write(dataDirectory);
        plane.write(dataDirectory);
        Files.delete(mark);
    }

    /** Whether a machine keeps a part only: with keys alone it would start a cluster apart. */
    public static boolean isHalfKept(Path dataDirectory) {
        return Files.exists(dataDirectory.resolve(UNFINISHED));
    }
}
