package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.service.ProcessResult;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Creates the exceptions for failures to set up the embedded engine, each with a one-line,
 * actionable message.
 */
final class EngineSetupErrors {

    private static final String DISK_FULL = "No space left on device";

    private EngineSetupErrors() {}

    static ContainerRuntimeException unavailable(String message) {
        return ContainerRuntimeException.of(Kind.ENGINE_UNAVAILABLE, message);
    }

    static ContainerRuntimeException notFetched(
            DebianPackageSet packages, ProcessResult apt, Path directory) {
        return isDiskFull(apt)
                ? diskFull(directory)
                : unavailable(
                        "%s cannot be fetched from the package mirror (%s): retrying until the mirror responds"
                                .formatted(packages.description(), apt.reason()));
    }

    static ContainerRuntimeException notFetched(
            ReleaseArchive archive, IOException e, Path directory) {
        return isDiskFull(e)
                ? diskFull(directory)
                : unavailable(
                        "a container engine cannot be fetched from %s (%s): retrying until the server responds"
                                .formatted(archive.address(), describe(e)));
    }

    static void requireUnpacked(ProcessResult unpacking, Path directory) {
        if (!unpacking.succeeded()) {
            throw isDiskFull(unpacking)
                    ? diskFull(directory)
                    : unavailable("the container engine cannot be unpacked: " + unpacking.reason());
        }
    }

    static ContainerRuntimeException of(IOException e, Path directory) {
        return isDiskFull(e)
                ? diskFull(directory)
                : ContainerRuntimeException.of(
                        Kind.ENGINE_UNAVAILABLE,
                        "the container engine cannot be set up in %s: %s"
                                .formatted(directory, describe(e)),
                        e);
    }

    private static boolean isDiskFull(IOException e) {
        return describe(e).contains(DISK_FULL);
    }

    private static boolean isDiskFull(ProcessResult processResult) {
        return processResult.lines().stream()
                .anyMatch(line -> line.contains(DISK_FULL) || line.contains("enough free space"));
    }

    static ContainerRuntimeException diskFull(Path directory) {
        return unavailable(
                "the disk of %s is full, and a container engine needs 200 MB: free some space, or choose another --data-dir"
                        .formatted(directory));
    }

    /**
     * Formats an exception with its type, because the message of a file system exception is often
     * only a path.
     */
    static String describe(IOException e) {
        var message = e.getMessage();
        return message == null
                ? e.getClass().getSimpleName()
                : e.getClass().getSimpleName() + " " + message;
    }
}
