package dev.kaptan.cli.it;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** An ext4 file system in a file, which can lose its power. */
final class LoopFileSystem implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Calls {@code EXT4_IOC_SHUTDOWN} with {@code EXT4_GOING_FLAGS_NOLOGFLUSH}. */
    private static final String SHUT_DOWN =
            "open(D, '<', $ARGV[0]) or die $!; $flags = pack('L', 2);"
                    + " ioctl(D, 0x8004587d, $flags) or die $!";

    private final Path image;
    private final Path root;

    LoopFileSystem(Path directory, String size) throws IOException {
        image = directory.resolve("image");
        root = Files.createDirectory(directory.resolve("disk"));
        run("mkfs.ext4", "-q", "-m0", image.toString(), size);
        mount();
    }

    static boolean isSupported() {
        return ExternalCommand.of("sh", "-c", "test -w $(losetup --find) && which mkfs.ext4 perl")
                        .run(TIMEOUT)
                        .exitCode()
                == 0;
    }

    private static void run(String... command) {
        ExternalCommand.of(command).run(TIMEOUT).orThrow();
    }

    /** Turns off the periodic commit and the flush before a rename, which hide a missing sync. */
    private void mount() {
        run("mount", "-o", "loop,commit=3600,noauto_da_alloc", image.toString(), root.toString());
    }

    Path root() {
        return root;
    }

    /** Drops all writes that were not synced, kills the file system's users and mounts it again. */
    void cutPower() {
        run("perl", "-e", SHUT_DOWN, root.toString());
        unmount();
        // Another mount namespace may still have the failed file system, which a mount would reuse.
        var copy = image + ".copy";
        run("cp", "--sparse=always", image.toString(), copy);
        run("mv", copy, image.toString());
        mount();
    }

    private void unmount() {
        TestCluster.eventually(
                "the file system is unmounted",
                TIMEOUT,
                () -> {
                    users().forEach(ProcessHandle::destroyForcibly);
                    return users().isEmpty()
                            && ExternalCommand.of("umount", root.toString()).run(TIMEOUT).exitCode()
                                    == 0;
                });
    }

    /** Returns the processes that were started with a path of this file system. */
    private List<ProcessHandle> users() {
        return ProcessHandle.allProcesses()
                .filter(process -> commandLine(process).contains(root + "/"))
                .toList();
    }

    private static String commandLine(ProcessHandle process) {
        try {
            var file = Path.of("/proc", Long.toString(process.pid()), "cmdline");
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException exited) {
            return "";
        }
    }

    @Override
    public void close() {
        unmount();
    }
}
