package dev.kaptan.cli.it;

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

/** One run of a program, bounded in time. */
public record ExternalCommand(
        List<String> words, Map<String, String> environment, Path directory, String input) {

    /** What a program left behind. */
    public record Result(int exitCode, String output, String errors) {

        /** The output of a run that was expected to succeed. */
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

    static ExternalCommand of(String... words) {
        return new ExternalCommand(List.of(words), Map.of(), Path.of(""), "");
    }

    ExternalCommand with(Map<String, String> more) {
        return new ExternalCommand(words, more, directory, input);
    }

    ExternalCommand in(Path folder) {
        return new ExternalCommand(words, environment, folder, input);
    }

    ExternalCommand withInput(String text) {
        return new ExternalCommand(words, environment, directory, text);
    }

    Result run(Duration longest) {
        var builder = new ProcessBuilder(words).directory(directory.toAbsolutePath().toFile());
        builder.environment().putAll(environment);
        try {
            var process = builder.start();
            // The common pool has one thread on two processors, and HTTP clients need it, too.
            var output =
                    CompletableFuture.supplyAsync(
                            () -> text(process.inputReader()), ExternalCommand::onThread);
            var errors =
                    CompletableFuture.supplyAsync(
                            () -> text(process.errorReader()), ExternalCommand::onThread);
            try (var stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // The program ended without reading what it was given; its exit code tells.
            }
            if (!process.waitFor(longest.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(
                        words
                                + " ran longer than "
                                + longest
                                + ": "
                                + output.join()
                                + errors.join());
            }
            return new Result(process.exitValue(), output.join(), errors.join());
        } catch (IOException e) {
            throw new UncheckedIOException(words.getFirst() + " cannot be started", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for " + words, e);
        }
    }

    private static void onThread(Runnable reading) {
        Thread.ofPlatform().daemon().start(reading);
    }

    /** Starts it and goes on. */
    BackgroundProcess begin() {
        var builder = new ProcessBuilder(words).directory(directory.toAbsolutePath().toFile());
        builder.redirectErrorStream(true).environment().putAll(environment);
        try {
            return new BackgroundProcess(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(words.getFirst() + " cannot be started", e);
        }
    }

    /** A program that runs beside the test; closing ends it. */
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

        /** What it has written so far. */
        String output() {
            return output.toString();
        }

        public void awaitOutput(String text, Duration longest) {
            TestCluster.eventually(
                    "output of " + text, longest, output::toString, all -> all.contains(text));
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    /** All that it wrote; of a program that was ended what came until then. */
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
