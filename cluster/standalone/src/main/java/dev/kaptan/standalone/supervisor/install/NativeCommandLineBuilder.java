package dev.kaptan.standalone.supervisor.install;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command lines with which the native executable starts itself. */
record NativeCommandLineBuilder(Path program) implements CommandLineBuilder {

    /** The young generation starts at about 40 MB, and grows with the old one up to this size. */
    private static final long MAX_YOUNG_BYTES = 256L << 20;

    @Override
    public List<String> cluster(List<String> properties) {
        return command(properties, MAIN_CLASS);
    }

    @Override
    public List<String> heapOptions(long limit, long stored) {
        return List.of(
                "-Xmx" + (limit >> 20) + "m",
                "-Xmn" + (Math.min(MAX_YOUNG_BYTES, limit / 4) >> 20) + "m");
    }

    @Override
    public List<String> testServer(List<String> properties, String mainClass) {
        return command(properties, mainClass);
    }

    @Override
    public List<String> helper(String mainClass) {
        return command(List.of("-Xmx512m", "-Xmn2m"), mainClass);
    }

    private List<String> command(List<String> options, String mainClass) {
        var command = new ArrayList<>(List.of(program.toString()));
        command.addAll(options);
        command.add(mainClass);
        return command;
    }
}
