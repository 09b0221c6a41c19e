package dev.kaptan.cli;

import dev.kaptan.cli.audit.AuditCommand;
import dev.kaptan.cli.command.AwaitCommand;
import dev.kaptan.cli.command.BackupCommand;
import dev.kaptan.cli.command.CheckCommand;
import dev.kaptan.cli.command.ConfigureCommand;
import dev.kaptan.cli.command.EngineCommand;
import dev.kaptan.cli.command.JoinCommand;
import dev.kaptan.cli.command.LeaveCommand;
import dev.kaptan.cli.command.MigrateStateCommand;
import dev.kaptan.cli.command.NodeCommand;
import dev.kaptan.cli.command.ResetCommand;
import dev.kaptan.cli.command.RestoreCommand;
import dev.kaptan.cli.command.RunCommand;
import dev.kaptan.cli.command.SecretsCommand;
import dev.kaptan.cli.command.SnapshotCommand;
import dev.kaptan.cli.command.StatusCommand;
import dev.kaptan.cli.command.StoreCommand;
import dev.kaptan.cli.command.TokenCommand;
import dev.kaptan.cli.command.TrainCommand;
import dev.kaptan.cli.command.UiCommand;
import dev.kaptan.cli.command.VersionCommand;
import dev.kaptan.cli.command.WhyCommand;
import dev.kaptan.cli.datadir.DataDirectoryMarker;
import dev.kaptan.cli.pki.PkiCommand;
import dev.kaptan.service.JvmDnsCache;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The entry point of the {@code kaptan} CLI. Users run the launcher script, which finds the JDK and
 * builds the project.
 */
@Command(
        name = "kaptan",
        subcommands = {
            RunCommand.class,
            TrainCommand.class,
            AwaitCommand.class,
            StatusCommand.class,
            UiCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            MigrateStateCommand.class,
            StoreCommand.class,
            ConfigureCommand.class,
            SnapshotCommand.class,
            SecretsCommand.class,
            AuditCommand.class,
            WhyCommand.class,
            CheckCommand.class,
            EngineCommand.class,
            ResetCommand.class,
            VersionCommand.class,
            TokenCommand.class,
            JoinCommand.class,
            NodeCommand.class,
            LeaveCommand.class,
            PkiCommand.class
        },
        description = "A Kubernetes-API-compatible cluster in one process")
public final class Main {

    private Main() {}

    public static void main(String[] args) {
        JvmDnsCache.shortenTtl();
        int code =
                new CommandLine(new Main())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .setOverwrittenOptionsAllowed(true)
                        .setExecutionStrategy(Main::execute)
                        .setExecutionExceptionHandler((failure, command, parsed) -> {
                            command.getErr().println(oneLine(failure));
                            return 1;
                        })
                        .execute(args);
        System.exit(code);
    }

    /** Rejects a data directory of a newer format before any command can misread it. */
    private static int execute(ParseResult parsed) {
        for (var command : parsed.asCommandLineList()) {
            Path directory = command.getParseResult().matchedOptionValue("--data-dir", null);
            try {
                if (directory != null) {
                    DataDirectoryMarker.requireSupported(directory);
                }
            } catch (IOException | IllegalArgumentException e) {
                throw new CommandLine.ExecutionException(command, e.getMessage(), e);
            }
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static String oneLine(Exception failure) {
        var message = failure.getMessage();
        return "kaptan: " + (message == null ? failure.toString() : message);
    }
}
