package dev.kaptan.benchmarks.network;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Programs of this module that need a process of their own. */
final class ChildJvm {

    private ChildJvm() {}

    /** With the heap that {@code ./kaptan} has, but smaller. */
    static List<String> command(Class<?> main, String... words) {
        var command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xms48m",
                                "-Xmx256m",
                                "-XX:+UseSerialGC",
                                "-XX:+UseCompactObjectHeaders",
                                "-cp",
                                System.getProperty("java.class.path"),
                                main.getName()));
        command.addAll(List.of(words));
        return command;
    }

    /** What follows on the line that begins so; others are of the log. */
    static String read(Process process, String begin) throws IOException {
        for (var line = process.inputReader().readLine();
                line != null;
                line = process.inputReader().readLine()) {
            if (line.startsWith(begin)) {
                return line.substring(begin.length());
            }
        }
        throw new IllegalStateException("the server ended before it answered");
    }
}
