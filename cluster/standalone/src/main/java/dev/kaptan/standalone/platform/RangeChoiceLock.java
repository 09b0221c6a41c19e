package dev.kaptan.standalone.platform;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Lets one of root's clusters at a time choose its ranges. Clusters on Docker and on the embedded
 * engine record a Pod CIDR in different places, so two that looked at once would take the same.
 */
public record RangeChoiceLock(Path file) {

    public static final RangeChoiceLock OF_HOST =
            new RangeChoiceLock(Path.of("/run/kaptan-ranges.lock"));

    /** Reads the ranges of the other clusters, and records those of this one. */
    public interface Choice<T> {
        T make() throws IOException;
    }

    /**
     * Makes the choice under the lock. Other users than root share no range with an embedded
     * engine.
     */
    public <T> T call(Choice<T> choice) throws IOException {
        // In an ordinary user's namespace, the directory is writable and links to root's file.
        if (!Files.isWritable(Files.exists(file) ? file : file.resolveSibling(""))) {
            return choice.make();
        }
        // Whoever could read the file could also hold it.
        var mode =
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try (var channel =
                        FileChannel.open(
                                file,
                                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                                mode);
                var _ = channel.lock()) {
            return choice.make();
        }
    }
}
