package dev.kaptan.robustness.cluster;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs short-lived local programs. */
final class ExternalCommand {

    private static final long TIMEOUT_SECONDS = 60;

    private ExternalCommand() {}

    /** Runs the program and returns its output. */
    static String run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        var printed = new String(process.getInputStream().readAllBytes()).strip();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException(List.of(command) + " did not exit");
        }
        if (process.exitValue() != 0) {
            throw new IOException(List.of(command) + " failed: " + printed);
        }
        return printed;
    }
}
