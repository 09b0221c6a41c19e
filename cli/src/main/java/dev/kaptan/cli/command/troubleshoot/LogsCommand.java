package dev.kaptan.cli.command.troubleshoot;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.run.status.ClusterDump;

import org.apache.commons.io.input.ReversedLinesFileReader;
import org.apache.commons.io.input.Tailer;
import org.apache.commons.io.input.TailerListenerAdapter;
import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;

/** Prints a cluster's log. */
@Command(
        name = "logs",
        description = "Print the log of the cluster's services, or export all logs.",
        footer = {"  kaptan logs", "  kaptan logs -f", "  kaptan logs --export build/cluster"})
@ClusterAccess(ClusterAccess.Need.OWN_FILES)
public final class LogsCommand implements Callable<Integer> {

    public static final String EXPORT = "--export";

    private static final int FOLLOW_FROM_LINES = 100;

    @Option(
            names = {"-f", "--follow"},
            description = "Print the last 100 lines, then follow the log")
    private boolean follow;

    @Option(
            names = EXPORT,
            paramLabel = "DIR",
            description =
                    "Write the logs of Kaptan and of all Pods, the Events and all objects except"
                            + " Secrets into a directory. It also works for a cluster that is down")
    private @Nullable Path export;

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException {
        var layout = selector.cluster().layout();
        if (export != null && Files.exists(layout.marker())) {
            ClusterDump.write(layout, export)
                    .forEach(each -> System.out.println("  Left out " + each));
            System.out.println("Exported to " + export);
            return 0;
        }
        var log = layout.log();
        if (!Files.exists(log)) {
            throw new UserException("there is no log in " + log.getParent() + " yet");
        }
        if (follow) {
            follow(log);
        } else {
            Files.copy(log, System.out);
            System.out.flush();
        }
        return 0;
    }

    /** Follows the log across rotations, like {@code tail -F}, until standard output is closed. */
    private static void follow(Path log) throws IOException {
        try (var lines =
                ReversedLinesFileReader.builder()
                        .setPath(log)
                        .setCharset(StandardCharsets.UTF_8)
                        .get()) {
            lines.readLines(FOLLOW_FROM_LINES).reversed().forEach(System.out::println);
        }
        var listener =
                new TailerListenerAdapter() {
                    @Override
                    public void handle(String line) {
                        System.out.println(line);
                        if (System.out.checkError()) {
                            Thread.currentThread().interrupt();
                        }
                    }
                };
        try (var tailer =
                Tailer.builder()
                        .setPath(log)
                        .setCharset(StandardCharsets.UTF_8)
                        .setTailerListener(listener)
                        .setTailFromEnd(true)
                        .setDelayDuration(Duration.ofMillis(200))
                        .setStartThread(false)
                        .get()) {
            tailer.run();
        }
    }
}
