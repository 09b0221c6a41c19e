package dev.kaptan.cli.options;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.Path;

/** {@code --config}, which is replaced with the flags of its file before a command runs. */
public final class ClusterFileOption {
    public static final String FLAG = "--config";

    @Option(
            names = FLAG,
            paramLabel = "FILE",
            description =
                    "Take the options from a cluster file of Kaptan, kind or k3d. Flags override"
                            + " it")
    @SuppressWarnings("UnusedVariable") // only for the parser and the help
    private @Nullable Path file;
}
