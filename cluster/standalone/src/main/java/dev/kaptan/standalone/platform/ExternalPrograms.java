package dev.kaptan.standalone.platform;

import dev.kaptan.service.GuardedProcess;

import java.io.File;
import java.io.IOException;
import java.time.Duration;

/** Finds external programs, and runs them on the terminal. */
public final class ExternalPrograms {

    private ExternalPrograms() {}

    /** Whether the program is on the {@code PATH}. */
    public static boolean isInstalled(String program) {
        for (var directory :
                System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            var file = new File(directory, program);
            if (file.isFile() && file.canExecute()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Runs a command on this process's terminal and returns its exit code. If this process is
     * terminated, it terminates the command and waits for it; if it is killed, so is the command.
     */
    public static int runInteractively(ProcessBuilder command)
            throws IOException, InterruptedException {
        try (var child = GuardedProcess.start(command.inheritIO())) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> terminate(child.process())));
            return child.process().waitFor();
        }
    }

    /**
     * Terminates the child process, after giving it a moment to handle Ctrl-C and restore the
     * terminal.
     */
    private static void terminate(Process process) {
        try {
            if (!process.waitFor(Duration.ofMillis(200))) {
                process.destroy();
                process.waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
