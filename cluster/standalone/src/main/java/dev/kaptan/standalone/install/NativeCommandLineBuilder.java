package dev.kaptan.standalone.install;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command lines with which the native executable starts itself. */
record NativeCommandLineBuilder(Path program) implements CommandLineBuilder {

    /** A smaller young generation saves memory, and costs CPU time in every collection. */
    private static final long YOUNG_BYTES = 48L << 20;

    @Override
    public List<String> cluster(List<String> properties) {
        return command(properties, MAIN_CLASS);
    }

    @Override
    public List<String> heapOptions(long limit) {
        return List.of(
                "-Xmx" + (limit >> 20) + "m",
                "-Xmn" + (Math.min(YOUNG_BYTES, limit / 4) >> 20) + "m");
    }

    @Override
    public List<String> testServer(List<String> properties, String mainClass) {
        return command(properties, mainClass);
    }

    @Override
    public List<String> helper(String mainClass) {
        return command(List.of("-Xmx32m", "-Xmn2m"), mainClass);
    }

    private List<String> command(List<String> options, String mainClass) {
        var command = new ArrayList<>(List.of(program.toString()));
        command.addAll(options);
        command.add(mainClass);
        return command;
    }
}
