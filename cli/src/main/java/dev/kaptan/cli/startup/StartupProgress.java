package dev.kaptan.cli.startup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes startup progress, one line per step, for the launcher to show while it waits for the
 * cluster to become ready.
 */
public record StartupProgress(Path dataDirectory) {

    public void report(String step) {
        var file = dataDirectory.resolve("run/progress");
        try {
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(
                    file, step + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            System.err.println("kaptan: " + step);
        }
    }
}
