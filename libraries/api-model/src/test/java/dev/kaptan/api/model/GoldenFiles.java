package dev.kaptan.api.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares text with a golden file. {@code -Dkaptan.rewrite=golden} writes the file instead. */
public final class GoldenFiles {

    private static final Path DIRECTORY = Path.of("src/test/resources/golden");

    private GoldenFiles() {}

    public static void check(String name, String found) throws IOException {
        check(DIRECTORY.resolve(name), found);
    }

    public static void check(Path file, String found) throws IOException {
        String text = found.endsWith("\n") ? found : found + "\n";
        if (System.getProperty("kaptan.rewrite", "").equals("golden")) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        }
        assertThat(file).as("make it with -Dkaptan.rewrite=golden").exists();
        assertThat(text)
                .as("rewrite it with -Dkaptan.rewrite=golden")
                .isEqualTo(Files.readString(file));
    }
}
