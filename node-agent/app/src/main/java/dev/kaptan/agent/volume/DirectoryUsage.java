package dev.kaptan.agent.volume;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Measures the disk usage of a directory, treating holes and hard links as {@code du} does. */
final class DirectoryUsage {
    private static final int TIMEOUT_SECONDS = 60;

    private DirectoryUsage() {}

    /** Returns the bytes used, excluding other file systems, or null if they cannot be counted. */
    static @Nullable Long of(Path directory) {
        var kib = run("du", "-skx", directory.toString());
        return kib == null ? null : kib * 1024;
    }

    /** Returns the number of files and directories, or null if they cannot be counted. */
    static @Nullable Long files(Path directory) {
        return run("du", "--inodes", "-sx", directory.toString());
    }

    private static @Nullable Long run(String... command) {
        try {
            var process =
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return null;
            }
            var output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            var number = output.split("\\s", 2)[0];
            return number.isEmpty() ? null : Long.valueOf(number);
        } catch (IOException noSuchCommand) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }
}
