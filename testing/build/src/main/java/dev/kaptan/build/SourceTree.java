package dev.kaptan.build;

import java.io.File;
import java.nio.file.Path;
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

    /** Leaves out what a build or a running cluster is writing. */
    private static Stream<File> walk(File file) {
        var children = file.listFiles((_, name) -> !name.startsWith(".") && !name.equals("target"));
        return children == null ? Stream.of(file) : Stream.of(children).flatMap(SourceTree::walk);
    }
}
