package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.RuntimeFailure;
import dev.kaptan.runtime.RuntimeFailure.Kind;
import dev.kaptan.runtime.adapter.Execution;

import java.io.IOException;
import java.nio.file.Path;

/** What can keep an engine from running, each in one line that says what to do. */
final class Failures {

    private static final String DISK_FULL = "No space left on device";

    private Failures() {}

    static RuntimeFailure unavailable(String message) {
        return RuntimeFailure.of(Kind.ENGINE_UNAVAILABLE, message);
    }

    static RuntimeFailure notFetched(PackageSet packages, Execution apt, Path directory) {
        return isDiskFull(apt)
                ? diskFull(directory)
                : unavailable(
                        "%s cannot be fetched from the package mirror (%s): it is tried again until the mirror answers"
                                .formatted(packages.description(), apt.reason()));
    }

    static RuntimeFailure notFetched(Archive archive, IOException e, Path directory) {
        return isDiskFull(e)
                ? diskFull(directory)
                : RuntimeFailure.of(
                        Kind.ENGINE_UNAVAILABLE,
                        "the container engine cannot be fetched from %s: %s"
                                .formatted(archive.address(), words(e)),
                        e);
    }

    static void requireUnpacked(Execution unpacking, Path directory) {
        if (!unpacking.succeeded()) {
            throw isDiskFull(unpacking)
                    ? diskFull(directory)
                    : unavailable("the container engine cannot be unpacked: " + unpacking.reason());
        }
    }

    static RuntimeFailure of(IOException e, Path directory) {
        return isDiskFull(e)
                ? diskFull(directory)
                : RuntimeFailure.of(
                        Kind.ENGINE_UNAVAILABLE,
                        "the container engine cannot be set up in %s: %s"
                                .formatted(directory, words(e)),
                        e);
    }

    private static boolean isDiskFull(IOException e) {
        return words(e).contains(DISK_FULL);
    }

    private static boolean isDiskFull(Execution execution) {
        return execution.lines().stream()
                .anyMatch(line -> line.contains(DISK_FULL) || line.contains("enough free space"));
    }

    static RuntimeFailure diskFull(Path directory) {
        return unavailable(
                "the disk of %s is full, and a container engine needs 200 MB: free some space, or choose another --data-dir"
                        .formatted(directory));
    }

    /** Many exceptions of the file system say only which file it was. */
    static String words(IOException e) {
        var message = e.getMessage();
        return message == null
                ? e.getClass().getSimpleName()
                : e.getClass().getSimpleName() + " " + message;
    }
}
