package dev.kaptan.runtime.adapter;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/**
 * Runs a program to completion and holds its result; an interrupt kills the program.
 *
 * @param lines standard output and standard error, interleaved
 */
public record ProcessResult(int exitCode, List<String> lines) {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessResult.class);

    private static final int NOT_FOUND = 127;

    public ProcessResult {
        lines = List.copyOf(lines);
    }

    public static ProcessResult of(String... command) {
        return of(Map.of(), line -> {}, List.of(command));
    }

    /** Runs a command without input. A missing program exits with 127, as in a shell. */
    public static ProcessResult of(
            Map<String, String> environment, Consumer<String> onLine, List<String> command) {
        return of(environment, new byte[0], onLine, command);
    }

    /** Runs a command with the given bytes as its standard input. */
    public static ProcessResult of(
            Map<String, String> environment,
            byte[] input,
            Consumer<String> onLine,
            List<String> command) {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        builder.environment().putAll(environment);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            return new ProcessResult(NOT_FOUND, List.of(String.valueOf(e.getMessage())));
        }
        var reading = new FutureTask<>(() -> read(process, onLine));
        Thread.ofVirtual().name("program-output").start(reading);
        try {
            feed(process, input);
            var lines = reading.get();
            return new ProcessResult(process.waitFor(), lines);
        } catch (ExecutionException e) {
            return new ProcessResult(1, List.of(String.valueOf(e.getMessage())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ProcessResult(1, List.of("interrupted"));
        } finally {
            process.destroy();
        }
    }

    /**
     * Reads the program's output lines. Must run on its own thread, because pipe reads cannot be
     * interrupted.
     */
    private static List<String> read(Process process, Consumer<String> onLine) throws IOException {
        try (var reader = process.inputReader(StandardCharsets.UTF_8)) {
            var lines = new ArrayList<String>();
            for (var line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(line);
                onLine.accept(line);
            }
            return lines;
        }
    }

    /**
     * Writes the input to the program. A write error is ignored, because the exit status reports
     * the cause.
     */
    private static void feed(Process process, byte[] input) {
        try (var stdin = process.getOutputStream()) {
            stdin.write(input);
        } catch (IOException e) {
            LOG.debug("A program did not read all of its input", e);
        }
    }

    public boolean succeeded() {
        return exitCode == 0;
    }

    /** Returns the line that explains a failure: apt's first error, otherwise the last line. */
    public String reason() {
        return lines.stream()
                .filter(line -> line.startsWith("E: "))
                .map(line -> line.substring("E: ".length()).strip())
                .findFirst()
                .orElse(lines.isEmpty() ? "exit code " + exitCode : lines.getLast());
    }
}
