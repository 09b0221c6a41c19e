package dev.kaptan.robustness.run;

import dev.kaptan.robustness.cluster.DirectoryTrees;
import dev.kaptan.robustness.cluster.PostgresContainer;
import dev.kaptan.robustness.cluster.ProcessCluster;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * The entry point of {@code testing/store-robustness/run}. Runs rounds until the time is up or a
 * check fails.
 */
public final class Main {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private Main() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var parsed = new RobustnessArguments();
        var commandLine = new CommandLine(parsed).setCaseInsensitiveEnumValuesAllowed(true);
        RobustnessOptions options;
        try {
            commandLine.parseArgs(arguments);
            options = parsed.options();
        } catch (CommandLine.ParameterException | IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + commandLine.getUsageMessage());
            System.exit(2);
            return;
        }
        System.exit(run(options) ? 0 : 1);
    }

    private static boolean run(RobustnessOptions options) throws IOException, InterruptedException {
        var kept = options.directory();
        var directory = kept == null ? Files.createTempDirectory("store-robustness") : kept;
        Files.createDirectories(directory);
        print(options.toString());
        var problems = runOnCluster(options, directory);
        problems.forEach(Main::print);
        if (problems.isEmpty() && kept == null) {
            DirectoryTrees.delete(directory);
        }
        return problems.isEmpty();
    }

    private static List<String> runOnCluster(RobustnessOptions options, Path directory)
            throws IOException, InterruptedException {
        try (var postgresContainer =
                        options.ownDatabase() ? PostgresContainer.start(options.ports()) : null;
                var cluster =
                        new ProcessCluster(
                                options.engine(),
                                options.members(),
                                directory,
                                options.ports(),
                                options.disks(),
                                postgresContainer)) {
            var robustnessRun =
                    new RobustnessRun(
                            cluster,
                            options.load(),
                            options.faults(),
                            options.seed(),
                            directory,
                            Main::print);
            var problems = rounds(robustnessRun, System.nanoTime() + options.time().toNanos());
            print(robustnessRun.totals().toString());
            return problems;
        }
    }

    private static List<String> rounds(RobustnessRun robustnessRun, long end)
            throws IOException, InterruptedException {
        var problems = List.<String>of();
        while (problems.isEmpty() && System.nanoTime() < end) {
            problems = robustnessRun.round();
        }
        return problems;
    }

    private static void print(String text) {
        System.out.println(LocalTime.now().format(TIME) + " " + text);
    }
}
