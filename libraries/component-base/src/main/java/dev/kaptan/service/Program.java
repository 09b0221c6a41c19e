package dev.kaptan.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.helpers.time.GoDuration;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Runs a program to its end, in the C locale. A timeout or an interrupt terminates it. Not
 * thread-safe.
 */
public final class Program {

    /** For a program whose time grows with its data, such as a download or a copy of images. */
    public static final Duration LONG_TIMEOUT = Duration.ofHours(2);

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);
    private static final int TIMED_OUT = 124;
    private static final int NOT_STARTED = 127;

    private final ProcessBuilder builder;
    private Duration timeout = DEFAULT_TIMEOUT;
    private byte[] input = {};
    private Consumer<String> onLine = line -> {};

    private Program(List<String> command) {
        builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
    }

    public static Program of(String... command) {
        return of(List.of(command));
    }

    public static Program of(List<String> command) {
        return new Program(command);
    }

    /** Replaces the timeout of five minutes. */
    public Program timeout(Duration limit) {
        timeout = limit;
        return this;
    }

    public Program environment(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    public Program input(byte[] bytes) {
        input = bytes;
        return this;
    }

    /** Passes each line of the output to a listener, on another thread. */
    public Program onLine(Consumer<String> listener) {
        onLine = listener;
        return this;
    }

    /** Leaves standard error out of the result. */
    public Program discardErrors() {
        builder.redirectErrorStream(false).redirectError(ProcessBuilder.Redirect.DISCARD);
        return this;
    }

    /** Like {@link #await}, but an interrupt gives a failed result, and stays set on the thread. */
    public ProcessResult run() {
        try {
            return await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ProcessResult(1, List.of("interrupted"));
        }
    }

    /** Starts the program, and waits until it has exited and its output has ended. */
    public ProcessResult await() throws InterruptedException {
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            return new ProcessResult(NOT_STARTED, List.of(String.valueOf(e.getMessage())));
        }
        // Pipes cannot be interrupted, and a program may fill one while it ignores the other.
        var result = new FutureTask<>(() -> read(process));
        Thread.ofPlatform().daemon().name("program-output").start(result);
        if (input.length == 0) {
            feed(process);
        } else {
            Thread.ofPlatform().daemon().name("program-input").start(() -> feed(process));
        }
        try {
            return result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            return new ProcessResult(1, List.of(String.valueOf(e.getMessage())));
        } catch (TimeoutException e) {
            process.toHandle().destroyForcibly();
            return new ProcessResult(
                    TIMED_OUT,
                    List.of(
                            "%s timed out after %s"
                                    .formatted(
                                            builder.command().getFirst(),
                                            GoDuration.format(timeout))));
        } finally {
            process.toHandle().destroy(); // Process.destroy would wait for a blocked write
        }
    }

    private ProcessResult read(Process process) throws IOException, InterruptedException {
        var lines = new ArrayList<String>();
        try (var reader = process.inputReader(UTF_8)) {
            for (var line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(line);
                onLine.accept(line);
            }
        }
        return new ProcessResult(process.waitFor(), lines);
    }

    private void feed(Process process) {
        try (var stdin = process.getOutputStream()) {
            stdin.write(input);
        } catch (IOException exitedEarly) {
            // Its exit code and its output have the cause.
        }
    }
}
