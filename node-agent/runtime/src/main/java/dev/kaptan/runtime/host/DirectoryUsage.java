package dev.kaptan.runtime.host;

import dev.kaptan.service.Program;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;

/** Measures the disk usage of a directory, treating holes and hard links as {@code du} does. */
public final class DirectoryUsage {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private DirectoryUsage() {}

    /** Returns the bytes used, excluding other file systems, or null if they cannot be counted. */
    public static @Nullable Long of(Path directory) {
        var kib = run("du", "-skx", directory.toString());
        return kib == null ? null : kib * 1024;
    }

    /** Returns the number of files and directories, or null if they cannot be counted. */
    public static @Nullable Long files(Path directory) {
        return run("du", "--inodes", "-sx", directory.toString());
    }

    /** The count is valid even if a file has vanished meanwhile, for which du fails. */
    private static @Nullable Long run(String... command) {
        var number =
                Program.of(command)
                        .discardErrors()
                        .timeout(TIMEOUT)
                        .run()
                        .output()
                        .split("\\s", 2)[0];
        return number.matches("\\d+") ? Long.valueOf(number) : null;
    }
}
