package dev.kaptan.cli.startup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** What the launcher shows while it waits for a cluster to be ready: one line a step. */
public record StartupProgress(Path dataDirectory) {

    public void tell(String step) {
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
