package dev.kaptan.api.model.generator;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The path, size and modification time of each input to the kind index build. They are saved in a
 * file, so that the next build can be skipped if nothing has changed.
 */
record BuildInputFingerprint(Path file, String inputs) {

    /**
     * @param output is left out, with the class path entry that contains it
     */
    static BuildInputFingerprint of(Path file, Path output, Path... declarations)
            throws IOException {
        Stream<Path> libraries =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(Path::of)
                        .filter(entry -> !output.startsWith(entry));
        List<Path> roots = Stream.concat(Stream.of(declarations), libraries).toList();
        var lines = new StringBuilder();
        for (Path root : roots) {
            lines.append(describe(root));
        }
        return new BuildInputFingerprint(file, lines.toString());
    }

    private static String describe(Path root) throws IOException {
        if (!Files.exists(root)) {
            return "";
        }
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile)
                    .sorted()
                    .map(BuildInputFingerprint::line)
                    .collect(Collectors.joining());
        }
    }

    private static String line(Path path) {
        File file = path.toFile();
        return path + " " + file.length() + " " + file.lastModified() + "\n";
    }

    /** Returns whether the last index was compiled from the same inputs. */
    boolean isCurrent() throws IOException {
        return Files.exists(file) && Files.readString(file).equals(inputs);
    }

    void write() throws IOException {
        Files.writeString(file, inputs);
    }
}
