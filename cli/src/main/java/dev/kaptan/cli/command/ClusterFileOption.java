package dev.kaptan.cli.command;

import dev.kaptan.cli.clusterfile.ClusterFile;
import dev.kaptan.cli.options.ConfigFlags;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code --config}, which is replaced with the flags of its file before a command runs. */
final class ClusterFileOption {
    private static final String FLAG = "--config";

    @Option(
            names = FLAG,
            paramLabel = "FILE",
            description =
                    "Take the options from a cluster file of Kaptan, kind or k3d. Flags override"
                            + " it")
    @SuppressWarnings("UnusedVariable") // only for the parser and the help
    private @Nullable Path file;

    /** Returns the arguments with flags in the file's place, or null if they name no file. */
    static @Nullable List<String> expand(Invocation invocation) throws IOException {
        var command = invocation.parsed().subcommand();
        var file = invocation.value(FLAG);
        if (file == null
                || command.isUsageHelpRequested()
                || command.commandSpec().mixins().values().stream()
                        .noneMatch(mixin -> mixin.userObject() instanceof ClusterFileOption)) {
            return null;
        }
        var flags = ConfigFlags.specifiedFlags(command.commandSpec());
        var described =
                ClusterFile.read(Path.of(file), invocation.value("--name"), flags, System.getenv());
        described.notes().forEach(note -> System.out.println("  " + note));
        var arguments = new ArrayList<>(Invocation.without(List.of(FLAG), invocation.arguments()));
        described
                .settings()
                .forEach((setting, value) -> {
                    if (!flags.containsKey(setting)) {
                        arguments.add(setting.flag() + "=" + value);
                    }
                });
        if (described.name() != null
                && invocation.value("--name") == null
                && invocation.value("--data-dir") == null) {
            arguments.add("--name=" + described.name());
        }
        return arguments;
    }
}
