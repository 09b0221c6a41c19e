package dev.kaptan.testing;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A command line that runs as a subprocess with a timeout. */
public record ExternalCommand(
        List<String> args, Map<String, String> environment, Path directory, String input) {
    /** The directory of the programs that {@code tools/install-test-tools} installs. */
    public static final String TOOLS =
            System.getenv().getOrDefault("KAPTAN_TOOLS_BIN", "/usr/local/lib/kaptan-test/bin");

    /** The argument of {@code env -i} that lets {@code tools/qualify} find what a test leaves. */
    public static final String RUN_MARKER =
            "KAPTAN_QUALIFY_RUN=" + System.getenv().getOrDefault("KAPTAN_QUALIFY_RUN", "");

    /** The exit code and output of a command. */
    public record Result(int exitCode, String output, String errors) {

        /**
         * No input of any test may make the command report a bug, whatever else the test expects.
         */
        public Result {
            if (errors.contains("this is a bug in Kaptan")) {
                throw new AssertionError(errors);
            }
        }

        /** Returns the output, or fails the test if the exit code is not zero. */
        public String orThrow() {
            if (exitCode != 0) {
                throw new AssertionError("exit code " + exitCode + "\n" + output + errors);
            }
            return output;
        }

        public String all() {
            return output + errors;
        }
    }

    public static ExternalCommand of(String... args) {
        return new ExternalCommand(List.of(args), Map.of(), Path.of(""), "");
    }

    public ExternalCommand with(Map<String, String> more) {
        return new ExternalCommand(args, more, directory, input);
    }

    public ExternalCommand in(Path folder) {
        return new ExternalCommand(args, environment, folder, input);
    }

    public ExternalCommand withInput(String text) {
        return new ExternalCommand(args, environment, directory, text);
    }

    public Result run(Duration timeout) {
        var builder = new ProcessBuilder(args).directory(directory.toAbsolutePath().toFile());
        builder.environment().putAll(environment);
        try {
            var process = builder.start();
            // The common pool has only one thread on two processors, and HTTP clients also need it.
            var output =
                    CompletableFuture.supplyAsync(
                            () -> text(process.inputReader()), ExternalCommand::onThread);
            var errors =
                    CompletableFuture.supplyAsync(
                            () -> text(process.errorReader()), ExternalCommand::onThread);
            try (var stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // The program exited without reading its input; the exit code shows why.
            }
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(
                        args
                                + " ran longer than "
                                + timeout
                                + ": "
                                + output.join()
                                + errors.join());
            }
            return new Result(process.exitValue(), output.join(), errors.join());
        } catch (IOException e) {
            throw new UncheckedIOException(args.getFirst() + " cannot be started", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for " + args, e);
        }
    }

    private static void onThread(Runnable reading) {
        Thread.ofPlatform().daemon().start(reading);
    }

    /** Starts the command in the background. */
    public BackgroundProcess start() {
        var builder = new ProcessBuilder(args).directory(directory.toAbsolutePath().toFile());
        builder.redirectErrorStream(true).environment().putAll(environment);
        try {
            return new BackgroundProcess(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(args.getFirst() + " cannot be started", e);
        }
    }

    /** A process that runs in the background of a test; closing kills it. */
    public static final class BackgroundProcess implements AutoCloseable {

        private final Process process;
        private final StringBuffer output = new StringBuffer();

        private BackgroundProcess(Process process) {
            this.process = process;
            Thread.ofPlatform().daemon().start(this::read);
        }

        private void read() {
            try (var reader = process.inputReader()) {
                for (int c = reader.read(); c >= 0; c = reader.read()) {
                    output.append((char) c);
                }
            } catch (IOException e) {
                output.append(e);
            }
        }

        /** Returns the output so far. */
        public String output() {
            return output.toString();
        }

        public void awaitOutput(String text, Duration timeout) {
            Polling.await("output of " + text, timeout)
                    .until(output::toString, all -> all.contains(text));
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    /** Reads all output; for a killed process, the output up to that point. */
    private static String text(Reader reader) {
        var all = new StringWriter();
        try (reader) {
            reader.transferTo(all);
        } catch (IOException ended) {
            all.append(" [").append(ended.getMessage()).append(']');
        }
        return all.toString();
    }
}
