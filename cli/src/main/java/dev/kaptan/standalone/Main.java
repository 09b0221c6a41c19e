package dev.kaptan.standalone;

import dev.kaptan.service.AddressCache;
import dev.kaptan.standalone.audit.AuditCommand;
import dev.kaptan.standalone.datadir.DataFormat;
import dev.kaptan.standalone.pki.PkiCommand;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Entry of the {@code kaptan} launcher; users call the launcher, which finds the JDK and builds.
 */
@Command(
        name = "kaptan",
        subcommands = {
            RunCommand.class,
            TrainCommand.class,
            AwaitCommand.class,
            StatusCommand.class,
            PageCommand.class,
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
        AddressCache.shorten();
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

    /** No command may misread a data directory of a newer format. */
    private static int execute(ParseResult parsed) {
        for (var command : parsed.asCommandLineList()) {
            Path directory = command.getParseResult().matchedOptionValue("--data-dir", null);
            try {
                if (directory != null) {
                    DataFormat.requireSupported(directory);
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
