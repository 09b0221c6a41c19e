package dev.kaptan.cli.command;

import dev.kaptan.cli.command.save.BackupCommand;
import dev.kaptan.cli.command.save.RestoreCommand;
import dev.kaptan.cli.command.save.SnapshotCommand;
import dev.kaptan.cli.command.troubleshoot.LogsCommand;
import dev.kaptan.cli.command.use.ImageCommand;
import dev.kaptan.standalone.admin.ClusterBackup;
import dev.kaptan.standalone.admin.container.ContainerCluster;
import dev.kaptan.standalone.engine.ImageLoader;
import dev.kaptan.standalone.snapshot.BackupArchive;
import dev.kaptan.standalone.snapshot.SavedCluster;
import dev.kaptan.standalone.snapshot.SealedKeys;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs a command in the container of its cluster. The files that it names are copied in or out. */
record ContainerInvocation(Invocation invocation) {

    private static final List<String> SELECTORS = List.of("--name", "--data-dir");

    int run(ContainerCluster container) throws IOException, InterruptedException {

        var parsed = invocation.parsed();
        var arguments = Invocation.without(SELECTORS, invocation.arguments());
        var export =
                invocation.instance() instanceof SnapshotCommand snapshot && snapshot.isExport()
                        ? snapshot
                        : null;
        var output =
                invocation.instance() instanceof BackupCommand
                        ? parsed.subcommand().matchedPositional(0)
                        : export == null ? null : parsed.subcommand().matchedPositional(1);
        if (output != null) {
            var file = Path.of(lastValue(output));
            BackupArchive.requireReplaceable(file);
            var staged = stage(container, output, lastValue(output), arguments);
            int code = runWithFiles(container, arguments, output);
            if (code == 0) {
                if (container.has(staged + SealedKeys.SUFFIX)) {
                    container.download(staged + SealedKeys.SUFFIX, ClusterBackup.keyFileOf(file));
                }
                container.download(staged, file);
            }
            return code;
        }
        var directory = parsed.subcommand().matchedOption(LogsCommand.EXPORT);
        if (directory != null) {
            var staged = stage(container, directory, lastValue(directory), arguments);
            int code = container.run(arguments);
            if (code == 0) {
                container.downloadDirectory(staged, directory.<Path>getValue());
            }
            return code;
        }
        return runWithFiles(container, arguments, null);
    }

    /** Copies in the files that the command reads, and its passphrase, and runs it. */
    private int runWithFiles(
            ContainerCluster container, List<String> arguments, @Nullable ArgSpec output)
            throws IOException, InterruptedException {
        var passphrase =
                switch (invocation.instance()) {
                    case SnapshotCommand snapshot when snapshot.isExport() ->
                            snapshot.readPassphrase();
                    case BackupCommand backup -> backup.readPassphrase();
                    case RestoreCommand restore -> restore.readPassphrase();
                    default -> null;
                };
        var passphraseFile =
                passphrase == null
                        ? null
                        : invocation
                                .parsed()
                                .subcommand()
                                .matchedOption(SavedCluster.PASSPHRASE_FLAG);
        if (passphrase != null) {
            replacePassphraseFile(arguments, container.stagePassphrase(passphrase));
        }
        for (var argument :
                invocation
                        .levels()
                        .flatMap(level -> level.matchedArgs().stream())
                        .distinct()
                        .filter(each -> each != output && each != passphraseFile)
                        .toList()) {
            for (var file : filesOf(argument)) {
                try (var content = Files.newInputStream(Path.of(file))) {
                    container.upload(content, stage(container, argument, file, arguments));
                }
            }
        }
        return container.run(arguments);
    }

    private static void replacePassphraseFile(List<String> arguments, String replacement) {
        int at = arguments.indexOf(SavedCluster.PASSPHRASE_FLAG);
        if (at >= 0) {
            arguments.subList(at, at + 2).clear();
        }
        arguments.removeIf(each -> each.startsWith(SavedCluster.PASSPHRASE_FLAG + "="));
        arguments.add(replacement);
    }

    private static List<String> filesOf(ArgSpec argument) {
        if (argument.paramLabel().equals(ImageCommand.NAME_OR_FILE)) {
            return argument.originalStringValues().stream().filter(ImageLoader::isFile).toList();
        }
        boolean selects =
                argument instanceof OptionSpec option && SELECTORS.contains(option.longestName());
        return argument.type() == Path.class && !selects ? List.of(lastValue(argument)) : List.of();
    }

    private static String lastValue(ArgSpec argument) {
        return argument.originalStringValues().getLast();
    }

    /** Replaces a file's name in the arguments with a path in the container, and returns that. */
    private static String stage(
            ContainerCluster container, ArgSpec file, String name, List<String> arguments)
            throws IOException, InterruptedException {
        var staged = container.stage(Path.of(name));
        Invocation.replace(arguments, file, name, staged);
        return staged;
    }
}
