package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.ContainerRuntimeException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Writes seccomp profiles to temporary files, which the engine reads while it creates a container.
 */
public final class SeccompProfileFiles {

    private final Path directory;

    /**
     * Creates the writer.
     *
     * @param directory a directory that the engine sees at the same path
     */
    public SeccompProfileFiles(Path directory) {
        this.directory = directory;
    }

    /**
     * Writes a custom seccomp profile to a temporary file and passes that file to the call. Passes
     * null for the default and {@code unconfined} profiles.
     *
     * @param profile as in {@link dev.kaptan.runtime.SecurityContext#seccompProfile()}
     */
    public <T> T withProfileFile(@Nullable String profile, Function<@Nullable Path, T> call) {
        if (profile == null || profile.equals("unconfined")) {
            return call.apply(null);
        }
        Path file = write(profile);
        try {
            return call.apply(file);
        } finally {
            delete(file);
        }
    }

    private Path write(String profile) {
        try {
            Files.createDirectories(directory);
            return Files.writeString(Files.createTempFile(directory, "seccomp-", ".json"), profile);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static ContainerRuntimeException failure(IOException e) {
        return ContainerRuntimeException.of(
                ContainerRuntimeException.Kind.CREATE,
                "the seccomp profile cannot be passed to the engine: " + e.getMessage(),
                e);
    }
}
