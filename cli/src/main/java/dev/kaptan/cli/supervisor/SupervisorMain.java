package dev.kaptan.cli.supervisor;

import com.sun.management.OperatingSystemMXBean;

import dev.kaptan.cli.datadir.ClusterConfig;
import dev.kaptan.cli.datadir.ClusterSetting;
import dev.kaptan.cli.datadir.ConfigFile;
import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.datadir.DataDirectoryMarker;
import dev.kaptan.cli.datadir.MemorySize;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The process that {@code kaptan up}, {@code join} and {@code store} start. It claims the data
 * directory, then runs the cluster's JVM under a {@link Supervisor}.
 *
 * @param command the subcommand to run: {@code run}, {@code node} or {@code store}
 * @param flags name and value pairs; they are passed only to the first start, which saves them
 * @param jvm the cluster's command line up to and including its main class
 */
public record SupervisorMain(
        Path dataDirectory, String command, List<String> flags, List<String> jvm) {

    /** With this system property, the cluster logs to the terminal. */
    private static final boolean FOREGROUND = Boolean.getBoolean("kaptan.foreground");

    /**
     * Exits with the code of the cluster's last process.
     *
     * @param args {@code DATA-DIR COMMAND [FLAG VALUE]... -- JAVA [OPTION]... MAIN-CLASS}
     */
    public static void main(String[] args) throws InterruptedException {
        var arguments = List.of(args);
        int end = arguments.lastIndexOf("--");
        var main =
                new SupervisorMain(
                        Path.of(args[0]),
                        args[1],
                        arguments.subList(2, end),
                        arguments.subList(end + 1, args.length));
        int code = 1;
        try {
            code = main.run();
        } catch (IllegalArgumentException e) {
            System.err.println("kaptan: " + e.getMessage());
        } catch (IOException e) {
            System.err.println(
                    "kaptan: " + DataDirectoryMarker.unwritableMessage(main.dataDirectory(), e));
        }
        System.exit(code);
    }

    private int run() throws IOException, InterruptedException {
        DataDirectoryMarker.claim(dataDirectory);
        Files.createDirectories(dataDirectory.resolve("logs"));
        var run = Files.createDirectories(dataDirectory.resolve("run"));
        try (var lock =
                FileChannel.open(
                        run.resolve("supervisor.lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new IllegalArgumentException(
                        "another kaptan process is using %s: stop it first, or choose another --data-dir"
                                .formatted(dataDirectory));
            }
            var first = child(false); // rejects invalid options before anything is changed
            Files.deleteIfExists(run.resolve("ready"));
            Files.deleteIfExists(RestartHistory.file(dataDirectory));
            Files.writeString(run.resolve("progress"), "");
            Files.writeString(output(), "");
            // The launcher waits for this file before it reads the others.
            Files.writeString(run.resolve("supervisor.pid"), ProcessHandle.current().pid() + "\n");
            return supervise(restart -> (restart ? childForRestart() : first).start());
        }
    }

    private int supervise(Supervisor.ChildLauncher launch)
            throws IOException, InterruptedException {
        var supervisor =
                new Supervisor(dataDirectory, Supervisor.Timing.DEFAULT, launch, this::log);
        var ended = new CompletableFuture<Boolean>();
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            supervisor.stop();
                            ended.join();
                        }));
        try {
            return supervisor.run();
        } finally {
            ended.complete(true);
        }
    }

    /** An invalid edit of the saved options fails this restart, not the supervisor. */
    private ProcessBuilder childForRestart() throws IOException {
        try {
            return child(true);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    ProcessBuilder child(boolean restart) throws IOException {
        var given = restart ? List.<String>of() : flags;
        var config = new ConfigFile(dataDirectory).read();
        for (var setting : List.of(ClusterSetting.MEMORY, ClusterSetting.LOGGING_FORMAT)) {
            int at = given.lastIndexOf(setting.flag());
            config = at < 0 ? config : config.with(setting, given.get(at + 1));
        }
        var args = new ArrayList<>(jvm);
        args.add(1, "-Xmx" + (heapBytes(config) >> 20) + "m");
        args.add(2, "-D" + Heartbeat.PROPERTY + "=" + dataDirectory.resolve("run/heartbeat"));
        args.addAll(List.of(command, "--data-dir", dataDirectory.toString()));
        args.addAll(given);
        var builder = new ProcessBuilder(args).inheritIO();
        var format = config.get(ClusterSetting.LOGGING_FORMAT);
        if (format != null) {
            builder.environment().put("KAPTAN_LOGGING_FORMAT", format);
        }
        return FOREGROUND
                ? builder
                : builder.redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(output().toFile()));
    }

    private long heapBytes(ClusterConfig config) {
        var limit =
                config.isSet(ClusterSetting.MEMORY)
                        ? config.get(ClusterSetting.MEMORY)
                        : System.getenv("KAPTAN_HEAP");
        if (limit != null && !limit.isEmpty()) {
            return MemorySize.parse(limit).bytes();
        }
        var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return HeapLimit.of(
                system.getTotalMemorySize(), new DataDirectoryLayout(dataDirectory).storeBytes());
    }

    private Path output() {
        return dataDirectory.resolve("logs/stdout.log");
    }

    private void log(String message) {
        var line =
                "%s supervisor: %s%n"
                        .formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS), message);
        try {
            if (!FOREGROUND) {
                Files.writeString(
                        output(), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                return;
            }
        } catch (IOException e) {
            System.err.println("kaptan: " + e);
        }
        System.err.print(line);
    }
}
