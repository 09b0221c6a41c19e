package dev.kaptan.benchmarks.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The command {@code ./kaptan} for a cluster of a benchmark.
 *
 * @param script the file {@code kaptan} of a checkout
 * @param data the cluster's data directory
 */
public record KaptanLauncher(Path script, Path data, int port, int statePort) {

    /** The launcher of the checkout that the benchmark runs in. */
    public static final Path OWN = Path.of("./kaptan");

    /**
     * Runs a command, such as {@code up}, to its end.
     *
     * @throws IllegalStateException with its output where it fails
     */
    public void run(String... command) throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of(script.toString()));
        words.addAll(List.of(command));
        words.addAll(List.of("--data-dir=" + data, "--port=" + port, "--state-port=" + statePort));
        Shell.run(words);
    }

    /** The process of the cluster that runs. */
    public ProcessUsage process() {
        try {
            String pid = Files.readString(data.resolve("run/kaptan.pid"));
            return new ProcessUsage(Long.parseLong(pid.strip()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
