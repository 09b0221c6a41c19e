package dev.kaptan.standalone.supervisor;

import dev.kaptan.helpers.UserException;
import dev.kaptan.linux.ProcessDefaults;
import dev.kaptan.linux.Rootless;
import dev.kaptan.service.FileErrors;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.datadir.MemorySize;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.supervisor.install.Installation;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The process that {@code kaptan up}, {@code join} and {@code store} start. It locks the data
 * directory, then runs the cluster's process under a {@link Supervisor}.
 *
 * @param command the hidden CLI command that the cluster's process runs
 * @param flags in the form {@code --name=value}; restarts omit them and use the saved options
 * @param process the cluster's command line up to and including its main class
 * @param foreground whether the cluster logs to this process's terminal
 */
public record SupervisorMain(
        Path dataDirectory,
        String command,
        List<String> flags,
        List<String> process,
        boolean foreground) {

    /** The line that a background supervisor prints once its control socket accepts requests. */
    public static final String LISTENING = "supervisor: listening";

    /**
     * Runs the supervisor, and exits with the last exit code of the cluster's process.
     *
     * @param args {@code DATA-DIR COMMAND [FLAG=VALUE]... -- PROGRAM [OPTION]... MAIN-CLASS}
     */
    public static void main(String[] args) throws InterruptedException {
        Platform.current().detach();
        var arguments = List.of(args);
        int end = arguments.lastIndexOf("--");
        int code = 1;
        try {
            code =
                    new SupervisorMain(
                                    Path.of(args[0]),
                                    args[1],
                                    arguments.subList(2, end),
                                    arguments.subList(end + 1, args.length),
                                    false)
                            .run();
        } catch (IllegalArgumentException | IOException e) {
            System.err.println("kaptan: " + FileErrors.message(e));
        }
        System.exit(code);
    }

    /**
     * Runs the cluster until it stops, and returns its exit code.
     *
     * @throws UserException if an option is invalid or the data directory is in use
     * @throws IOException if the data directory is not writable
     */
    public int run() throws IOException, InterruptedException {
        ProcessDefaults.apply();
        try {
            DataDirectoryMarker.claim(dataDirectory);
            Files.createDirectories(layout().logs());
            Files.createDirectories(layout().run());
            try (var lock =
                    FileChannel.open(
                            layout().supervisorLock(),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE)) {
                if (lock.tryLock() == null) {
                    throw new UserException(
                            "another kaptan process is using %s: stop it first, or choose another --data-dir"
                                    .formatted(dataDirectory));
                }
                return supervise();
            }
        } catch (IOException e) {
            throw new IOException(DataDirectoryMarker.unwritableMessage(dataDirectory, e), e);
        }
    }

    private int supervise() throws IOException, InterruptedException {
        var first = child(false); // rejects invalid options before anything is changed
        Files.writeString(layout().output(), "");
        Files.writeString(layout().supervisorPid(), ProcessHandle.current().pid() + "\n");
        Files.deleteIfExists(layout().foregroundMarker());
        if (foreground) {
            Files.createFile(layout().foregroundMarker());
        }
        var supervisor =
                new Supervisor(
                        layout(),
                        Supervisor.Timing.DEFAULT,
                        restart -> inNamespaces(restart ? childForRestart() : first).start(),
                        this::log);
        var exited = new CompletableFuture<Boolean>();
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            supervisor.stop();
                            exited.join();
                        }));
        try (var network = Rootless.isEntered() ? startNetwork() : null;
                var _ =
                        ControlServer.start(
                                new ControlSocket(layout().supervisorSocket()),
                                network == null
                                        ? supervisor.state()
                                        : network.serving(supervisor.state()))) {
            if (!foreground) {
                System.out.println(LISTENING);
                System.out.close();
                System.err.close();
            }
            return supervisor.run();
        } finally {
            exited.complete(true);
        }
    }

    private RootlessNetwork startNetwork() throws IOException, InterruptedException {
        var host = new RootlessHost(layout());
        host.recordIds();
        return RootlessNetwork.start(host.uplink(), this::log);
    }

    /** Without root, the child has a network of its own, and a cgroup if the host delegates one. */
    private ProcessBuilder inNamespaces(ProcessBuilder child)
            throws IOException, InterruptedException {
        return Rootless.isEntered()
                ? child.command(
                        new RootlessHost(layout())
                                .cgroup()
                                .wrap(Rootless.onClusterNetwork(child.command())))
                : child;
    }

    /**
     * Builds the command that restarts the child. Reports invalid saved options as an IOException,
     * so that the supervisor keeps running.
     */
    private ProcessBuilder childForRestart() throws IOException {
        try {
            return child(true);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    ProcessBuilder child(boolean restart) throws IOException {
        var given = restart ? List.<String>of() : flags;
        var config = processSettings(given);
        var args = new ArrayList<>(process);
        args.addAll(
                1,
                Installation.current()
                        .commandLines()
                        .heapOptions(heapBytes(config), layout().storeBytes()));
        args.addAll(List.of(command, "--data-dir", dataDirectory.toString()));
        args.addAll(given);
        var builder =
                new ProcessBuilder(args).directory(ProcessDefaults.workingDirectory()).inheritIO();
        var format = config.get(ClusterSetting.LOGGING_FORMAT);
        if (format != null) {
            builder.environment().put("KAPTAN_LOGGING_FORMAT", format);
        }
        return foreground
                ? builder
                : builder.redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(layout().output().toFile()));
    }

    /**
     * Resolves the heap size and log format from the flags, then the saved options, then the
     * environment.
     */
    private ClusterConfig processSettings(List<String> given) throws IOException {
        var config = new ConfigFile(dataDirectory).read();
        for (var entry :
                Map.of(
                                ClusterSetting.MEMORY,
                                "KAPTAN_HEAP",
                                ClusterSetting.LOGGING_FORMAT,
                                "KAPTAN_LOGGING_FORMAT")
                        .entrySet()) {
            var setting = entry.getKey();
            for (var flag : given) {
                if (flag.startsWith(setting.flag() + "=")) {
                    config = config.with(setting, flag.substring(setting.flag().length() + 1));
                }
            }
            var variable = System.getenv().getOrDefault(entry.getValue(), "");
            if (!config.isSet(setting) && !variable.isEmpty()) {
                config = config.with(setting, variable);
            }
        }
        return config;
    }

    private long heapBytes(ClusterConfig config) {
        var limit = config.get(ClusterSetting.MEMORY);
        if (limit != null) {
            return MemorySize.parse(limit).bytes();
        }
        var system =
                ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class);
        return HeapLimitCalculator.of(system.getTotalMemorySize(), layout().storeBytes());
    }

    private DataDirectoryLayout layout() {
        return new DataDirectoryLayout(dataDirectory);
    }

    /**
     * Logs a line, falling back to standard error so that a full disk does not prevent a restart.
     */
    private void log(String message) {
        var line =
                "%s supervisor: %s%n"
                        .formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS), message);
        try {
            if (!foreground) {
                Files.writeString(
                        layout().output(),
                        line,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
                return;
            }
        } catch (IOException e) {
            System.err.println("kaptan: " + e);
        }
        System.err.print(line);
    }
}
