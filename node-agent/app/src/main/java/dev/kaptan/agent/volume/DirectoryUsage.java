package dev.kaptan.agent.volume;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Counts what a directory takes of its disk, holes and hard links as {@code du} does. */
final class DirectoryUsage {
    private static final int SECONDS = 60;

    private DirectoryUsage() {}

    /** Bytes without those of other file systems below it; null where they cannot be counted. */
    static @Nullable Long of(Path directory) {
        var kib = run("du", "-skx", directory.toString());
        return kib == null ? null : kib * 1024;
    }

    /** Files and directories, counted alike; null where they cannot be counted. */
    static @Nullable Long files(Path directory) {
        return run("du", "--inodes", "-sx", directory.toString());
    }

    private static @Nullable Long run(String... command) {
        try {
            var process =
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return null;
            }
            var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            var number = said.split("\\s", 2)[0];
            return number.isEmpty() ? null : Long.valueOf(number);
        } catch (IOException noSuchCommand) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }
}
