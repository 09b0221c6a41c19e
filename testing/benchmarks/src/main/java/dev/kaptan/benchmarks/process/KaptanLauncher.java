package dev.kaptan.benchmarks.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the {@code ./kaptan} command for a benchmark's cluster.
 *
 * @param script the {@code kaptan} script of a checkout, or the native executable
 * @param data the cluster's data directory
 */
public record KaptanLauncher(Path script, Path data, int port, int statePort) {

    /** The {@code kaptan} script of the checkout that the benchmark runs in. */
    public static final Path LOCAL_SCRIPT = Path.of("./kaptan");

    /**
     * Runs a command, such as {@code up}, to completion.
     *
     * @throws IllegalStateException with the command's output if it fails
     */
    public void run(String... command) throws IOException, InterruptedException {
        var args = new ArrayList<>(List.of("env", GcPauseLog.NATIVE_SWITCH, script.toString()));
        args.addAll(List.of(command));
        args.addAll(List.of("--data-dir=" + data, "--port=" + port, "--state-port=" + statePort));
        LocalCommandRunner.run(args);
    }

    /** Returns the process of the running cluster. */
    public ProcessUsage process() {
        try {
            String pid = Files.readString(data.resolve("run/kaptan.pid"));
            return new ProcessUsage(Long.parseLong(pid.strip()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
