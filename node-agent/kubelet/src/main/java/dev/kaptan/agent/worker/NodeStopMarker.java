package dev.kaptan.agent.worker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file that keeps a running agent from restarting the containers that a {@link NodePodStopper}
 * stops. It names a process, and has no effect once that has exited.
 */
public record NodeStopMarker(Path nodeDirectory) {

    /** The index of {@code starttime} after the command's name (proc_pid_stat(5)). */
    private static final int START_TIME = 19;

    private Path file() {
        return nodeDirectory.resolve("stopping");
    }

    /** Marks the node until {@link #clear}, or until this process exits. */
    public void set() throws IOException {
        Files.writeString(file(), identify(Long.toString(ProcessHandle.current().pid())));
    }

    public void clear() throws IOException {
        Files.deleteIfExists(file());
    }

    boolean isSet() {
        try {
            var holder = Files.exists(file()) ? Files.readString(file()) : "";
            return !holder.isEmpty() && holder.equals(identify(holder.split(" ", 2)[0]));
        } catch (IOException exited) {
            return false;
        }
    }

    /** A restarted container reuses process IDs, but not with the same start time. */
    private static String identify(String pid) throws IOException {
        var stat = Files.readString(Path.of("/proc", pid, "stat"), StandardCharsets.ISO_8859_1);
        return pid + " " + stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_TIME];
    }
}
