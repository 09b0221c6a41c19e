package dev.kaptan.service;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * A child process that does not outlive this one, even after SIGKILL, which runs no shutdown hook.
 * A shell waits for the end of a pipe from this process, and then kills the child and its
 * descendants. Closing ends that shell and leaves the child alone.
 *
 * @param marker an entry in the environment of the child and its descendants, by which Linux also
 *     finds those whose parent has exited
 */
public record GuardedProcess(Process process, String marker, Process watchdog)
        implements AutoCloseable {

    private static final String VARIABLE = "KAPTAN_GUARDED_PROCESS";

    /** The last line of the input is the child's pid, or empty once the pid may be reused. */
    private static final String WATCHDOG =
            """
            trap '' HUP INT TERM
            child=
            while read -r line; do child=$line; done
            tree() { echo "$1"; for each in $(pgrep -P "$1"); do tree "$each"; done; }
            [ -z "$child" ] || kill -9 $(tree "$child")
            for attempt in 1 2 3 4 5; do
                for file in $(grep -lsF "$0" /proc/[0-9]*/environ); do
                    file=${file%/environ}
                    kill -9 "${file#/proc/}"
                done
            done
            """;

    /** Starts the watchdog first, so that the child is never without one. */
    public static GuardedProcess start(ProcessBuilder command) throws IOException {
        var id = UUID.randomUUID().toString();
        var marker = VARIABLE + "=" + id;
        var watchdog =
                new ProcessBuilder("/bin/sh", "-c", WATCHDOG, marker)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try {
            command.environment().put(VARIABLE, id);
            var guarded = new GuardedProcess(command.start(), marker, watchdog);
            guarded.send(Long.toString(guarded.process.pid()));
            var unused = guarded.process.onExit().thenRun(() -> guarded.send(""));
            return guarded;
        } catch (IOException | RuntimeException e) {
            watchdog.destroyForcibly();
            throw e;
        }
    }

    private void send(String line) {
        try {
            watchdog.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            watchdog.getOutputStream().flush();
        } catch (IOException closed) {
            // The watchdog has ended.
        }
    }

    @Override
    public void close() {
        watchdog.destroyForcibly();
    }
}
