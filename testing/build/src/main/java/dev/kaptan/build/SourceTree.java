package dev.kaptan.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the Java source files of all modules, for a test in a module of {@code testing}. */
public final class SourceTree {

    public static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private SourceTree() {}

    public static List<Path> javaFiles() {
        return walk(ROOT.toFile())
                .map(File::toPath)
                .filter(file -> ROOT.relativize(file).toString().matches(".*src/.*\\.java"))
                .sorted()
                .toList();
    }

    public static List<Path> mainFiles() {
        return javaFiles().stream().filter(file -> file.toString().contains("/src/main/")).toList();
    }

    /**
     * Returns the paths that a Git command lists.
     *
     * @throws IOException if Git is missing or fails
     */
    public static List<String> gitFiles(Path root, String... arguments)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        command.add("-z");
        var git =
                new ProcessBuilder(command)
                        .directory(root.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        var output = git.inputReader(UTF_8).readAllAsString();
        if (git.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " fails in " + root);
        }
        return Stream.of(output.split("\0", -1)).filter(name -> !name.isEmpty()).toList();
    }

    /** Leaves out what a build or a running cluster is writing. */
    private static Stream<File> walk(File file) {
        var children = file.listFiles((_, name) -> !name.startsWith(".") && !name.equals("target"));
        return children == null ? Stream.of(file) : Stream.of(children).flatMap(SourceTree::walk);
    }
}
