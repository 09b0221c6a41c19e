package dev.kaptan.cli.it;

import dev.kaptan.testing.ExternalCommand;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A server that a test kills and starts again. Its output is appended to a file. */
final class ServiceProcess implements AutoCloseable {
    private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");

    private final ProcessBuilder builder;
    private Process process;

    ServiceProcess(Path log, List<String> command) {
        builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));

        start();
    }

    /** Returns the command for a main class of the distribution. */
    static List<String> java(String mainClass, Stream<String> arguments) {
        var classPath = "%s/lib/*:%<s/postgresql/*".formatted(LaunchedCluster.DIST);
        return Stream.concat(
                        Stream.of(
                                JDK.resolve("java").toString(),
                                "-Xmx256m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                classPath,
                                "dev.kaptan." + mainClass),
                        arguments)
                .toList();
    }

    void start() {
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void crash() {
        close();
        start();
    }

    /** Returns the bytes of a JVM's heap after a full collection. */
    long liveHeap() {
        var histogram =
                ExternalCommand.of(
                                JDK.resolve("jcmd").toString(),
                                "" + process.pid(),
                                "GC.class_histogram")
                        .run(Duration.ofMinutes(1))
                        .orThrow()
                        .strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
