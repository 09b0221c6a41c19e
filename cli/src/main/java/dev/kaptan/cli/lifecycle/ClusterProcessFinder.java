package dev.kaptan.cli.lifecycle;

import dev.kaptan.cli.datadir.DataDirectoryLayout;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Finds the processes of a data directory by its pid files. A pid counts only if its command line
 * names that directory, because pids are reused. Processes of earlier builds are recognized.
 */
record ClusterProcessFinder(DataDirectoryLayout layout) {

    private static final String PACKAGE = " dev\\.kaptan\\.(?:cli|standalone)\\.";

    /** Returns the cluster's JVM, or null. */
    @Nullable ProcessHandle cluster() {
        return find(
                layout.clusterPid(),
                "Main (?:run|node|store|run-store) --data-dir (.+?)(?: --[a-z].*)?$");
    }

    /** Returns the supervisor's own JVM; null if there is none or it runs in a terminal. */
    @Nullable ProcessHandle supervisor() {
        return find(
                layout.supervisorPid(),
                "supervisor\\.SupervisorMain (.+?) (?:run|node|store|run-store) --");
    }

    static ClusterProcessRole roleOf(ProcessHandle cluster) {
        var command =
                Pattern.compile(PACKAGE + "Main (\\S+)")
                        .matcher(cluster.info().commandLine().orElse(""));
        return switch (command.find() ? command.group(1) : "") {
            case "node" -> ClusterProcessRole.NODE;
            case "store", "run-store" -> ClusterProcessRole.STORE;
            default -> ClusterProcessRole.CLUSTER;
        };
    }

    private @Nullable ProcessHandle find(Path pidFile, String pattern) {
        try {
            var process =
                    ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip()))
                            .orElse(null);
            if (process == null) {
                return null;
            }
            var command =
                    Pattern.compile(PACKAGE + pattern)
                            .matcher(process.info().commandLine().orElse(""));
            return command.find() && Files.isSameFile(Path.of(command.group(1)), layout.directory())
                    ? process
                    : null;
        } catch (IOException | NumberFormatException missingOrStale) {
            return null;
        }
    }
}
