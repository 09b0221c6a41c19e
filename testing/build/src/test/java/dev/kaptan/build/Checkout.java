package dev.kaptan.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary checkout for a test. */
public record Checkout(Path root) {

    public Path write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }

    /**
     * Runs a script that must succeed, and returns its output. {@code $REAL} is Kaptan's checkout.
     */
    public String run(String script) throws IOException, InterruptedException {
        var shell =
                new ProcessBuilder("bash", "-ec", script)
                        .directory(root.toFile())
                        .redirectErrorStream(true);
        shell.environment()
                .keySet()
                .removeIf(name ->
                        name.startsWith("MAVEN_")
                                || name.startsWith("GIT_")
                                || name.equals("KAPTAN_DIST"));
        shell.environment().put("REAL", SourceTree.ROOT.toString());
        var process = shell.start();
        var output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
