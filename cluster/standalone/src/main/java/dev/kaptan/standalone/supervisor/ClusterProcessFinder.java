package dev.kaptan.standalone.supervisor;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.supervisor.install.CommandLineBuilder;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds a cluster's processes through their pid files. Because pids are reused, a process matches
 * only if its command line names the data directory.
 */
record ClusterProcessFinder(DataDirectoryLayout layout) {

    private static final String MAIN = " " + Pattern.quote(CommandLineBuilder.MAIN_CLASS);
    private static final String SUPERVISOR =
            " " + Pattern.quote(CommandLineBuilder.SUPERVISOR_CLASS);

    /** Returns the cluster's process, or null. */
    @Nullable ProcessHandle cluster() {
        return find(
                layout.clusterPid(),
                MAIN + " (?:run|node|run-store) --data-dir (.+?)(?: --[a-z].*)?$");
    }

    /**
     * Returns the supervisor's process; null if there is none or the cluster runs in the
     * foreground.
     */
    @Nullable ProcessHandle supervisor() {
        return find(layout.supervisorPid(), SUPERVISOR + " (.+?) (?:run|node|run-store) --");
    }

    /**
     * Returns the agents that run in their nodes' network namespaces, even if their parent is gone.
     */
    List<ProcessHandle> agents() {
        var pattern = MAIN + " run-local-node --data-dir (.+?) --port=";
        return ProcessHandle.allProcesses().filter(process -> matches(process, pattern)).toList();
    }

    /** An option with several values has a line for each. */
    private boolean matches(ProcessHandle process, String pattern) {
        // The JDK appends a space if it may not read the executable, as from another user
        // namespace.
        var command =
                Pattern.compile(pattern, Pattern.DOTALL)
                        .matcher(process.info().commandLine().orElse("").strip());
        try {
            return command.find()
                    && Files.isSameFile(Path.of(command.group(1)), layout.directory());
        } catch (IOException deleted) {
            return false;
        }
    }

    static ClusterProcessRole roleOf(ProcessHandle cluster) {
        var command =
                Pattern.compile(MAIN + " (\\S+)").matcher(cluster.info().commandLine().orElse(""));
        return switch (command.find() ? command.group(1) : "") {
            case "node" -> ClusterProcessRole.NODE;
            case "run-store" -> ClusterProcessRole.STORE;
            default -> ClusterProcessRole.CLUSTER;
        };
    }

    private @Nullable ProcessHandle find(Path pidFile, String pattern) {
        try {
            return ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip()))
                    .filter(process -> matches(process, pattern))
                    .orElse(null);
        } catch (IOException | NumberFormatException missingOrStale) {
            return null;
        }
    }
}
