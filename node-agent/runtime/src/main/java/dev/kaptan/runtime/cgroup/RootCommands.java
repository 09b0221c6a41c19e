package dev.kaptan.runtime.cgroup;

import dev.kaptan.service.Program;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs the host's programs as root. */
public interface RootCommands {

    /** For a process that is root itself. */
    RootCommands DIRECT =
            command -> {
                var result = Program.of(command).run();
                if (!result.succeeded()) {
                    throw new IOException(result.reason());
                }
            };

    /**
     * Runs a command to completion.
     *
     * @throws IOException with the command's message if it fails
     */
    void runAsRoot(List<String> command) throws IOException;

    /**
     * Like {@link #runAsRoot}, for a command that changes a tree in which containers can plant
     * symlinks meanwhile. It cannot change anything outside the directory.
     */
    default void runConfinedTo(Path directory, List<String> command) throws IOException {
        throw new IOException("cannot confine a command to " + directory);
    }

    /** Returns the path at which commands see a file of the host's {@code /sys}. */
    default Path visiblePath(Path file) {
        return file;
    }
}
