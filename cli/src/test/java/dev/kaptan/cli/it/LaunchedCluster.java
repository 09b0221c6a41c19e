package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.FreePorts;
import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A dedicated test cluster, started as users start one, with {@code ./kaptan up}. */
public final class LaunchedCluster implements TestCluster {

    static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    /** The build under test: the checkout's, unless {@code KAPTAN_DIST} names another. */
    public static final Path DIST =
            ROOT.resolve(System.getenv().getOrDefault("KAPTAN_DIST", "cli/target/kaptan"));

    private static final Duration START = Duration.ofMinutes(10);

    private static final Pattern NOT_IN_THE_EXECUTABLE =
            Pattern.compile("Missing\\w+RegistrationError|UnsupportedFeatureError");

    private static boolean hasCaches;

    private final Path dataDirectory;
    private final FreePorts ports;
    private final int nodes;
    private final List<String> extraFlags;
    private final Map<String, String> settings;

    /** A resource that only this cluster uses; it is closed after the cluster. */
    private AutoCloseable backingStore = () -> {};

    private LaunchedCluster(
            Path dataDirectory,
            FreePorts ports,
            int nodes,
            List<String> extraFlags,
            Map<String, String> settings) {
        this.dataDirectory = dataDirectory;
        this.ports = ports;
        this.nodes = nodes;
        this.extraFlags = extraFlags;
        this.settings = settings;
    }

    /**
     * @param extraFlags additional flags for {@code ./kaptan}
     */
    public static LaunchedCluster up(int nodes, String... extraFlags) {
        return up(Map.of(), nodes, extraFlags);
    }

    /**
     * @param settings service properties, as environment variables
     */
    static LaunchedCluster up(Map<String, String> settings, int nodes, String... extraFlags) {
        return create(settings, nodes, extraFlags).started();
    }

    /** Like {@link #up}, from an export without a passphrase. */
    static LaunchedCluster cloneOf(Path export, int nodes) {
        var clone = create(Map.of(), nodes);
        return clone.started(() -> clone.launcher("up", "--from=" + export).orThrow());
    }

    /** Like {@link #up}, on the built-in store or on a dedicated etcd. */
    static LaunchedCluster on(StoreBackend store, Map<String, String> settings, int nodes) {
        return switch (store) {
            case OURS -> up(settings, nodes);
            case ETCD -> {
                var etcd = RealEtcd.start();
                var cluster = create(settings, nodes, etcd.options());
                cluster.backingStore = etcd;
                yield cluster.started();
            }
        };
    }

    private static LaunchedCluster create(
            Map<String, String> settings, int nodes, String... extraFlags) {
        try {
            return new LaunchedCluster(
                    Files.createTempDirectory("kaptan-it"),
                    FreePorts.find(nodes),
                    nodes,
                    List.of(extraFlags),
                    settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a cluster of one node that has not been started. */
    static LaunchedCluster in(
            Path dataDirectory, Map<String, String> settings, String... extraFlags) {
        return new LaunchedCluster(
                dataDirectory, FreePorts.find(1), 1, List.of(extraFlags), settings);
    }

    private LaunchedCluster started() {
        return started(this::start);
    }

    /** Starts the cluster, and removes it if it fails to start. */
    LaunchedCluster started(Runnable start) {
        try {
            start.run();
            return this;
        } catch (AssertionError | RuntimeException e) {
            close();
            throw e;
        }
    }

    String start() {
        if (!settings.containsKey("KAPTAN_NO_AOT")) {
            createCaches();
        }
        return launcher("up").orThrow();
    }

    /**
     * The many starts of a test run pay for the caches, which a CI host does not create by itself.
     */
    private static synchronized void createCaches() {
        if (!hasCaches && Files.isDirectory(DIST.resolve("lib"))) {
            ExternalCommand.of("./kaptan", "create-cache")
                    .in(ROOT)
                    .with(Map.of("KAPTAN_DIST", DIST.toString()))
                    .run(START)
                    .orThrow();
            hasCaches = true;
        }
    }

    ExternalCommand.Result launcher(String... command) {
        var args = new ArrayList<>(List.of("./kaptan"));
        args.addAll(List.of(command));
        args.addAll(List.of("--data-dir", dataDirectory.toString()));
        args.addAll(List.of("--port", String.valueOf(ports.api())));
        args.addAll(List.of("--state-port", String.valueOf(ports.state())));
        args.addAll(List.of("--nodes", String.valueOf(nodes)));
        args.addAll(extraFlags);
        return ExternalCommand.of(args.toArray(String[]::new))
                .in(ROOT)
                .with(launcherEnvironment())
                .run(START);
    }

    /** Like {@link #launcher}, without the flags that the cluster was started with. */
    ExternalCommand.Result plainLauncher(String... command) {
        var args =
                Stream.of(
                        List.of("./kaptan"),
                        List.of(command),
                        List.of("--data-dir", dataDirectory.toString()));
        return ExternalCommand.of(args.flatMap(List::stream).toArray(String[]::new))
                .in(ROOT)
                .with(launcherEnvironment())
                .run(START);
    }

    private Map<String, String> launcherEnvironment() {
        var environment = new HashMap<>(settings);
        environment.put("KAPTAN_DIST", DIST.toString());
        return environment;
    }

    /** Returns the store's data directory. */
    String store() {
        return dataDirectory.resolve("state").toString();
    }

    /** Deletes the store data of a stopped cluster. */
    void wipeStore() throws IOException {
        delete(Path.of(store()));
    }

    static void delete(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Kills the process and its supervisor, as a power loss would. */
    void killHard() {
        kill("run/supervisor.pid");
        crash();
    }

    /** Kills the cluster's process but not its supervisor. */
    void crash() {
        kill("run/kaptan.pid");
    }

    private void kill(String pidFile) {
        var pid = Long.parseLong(read(dataDirectory.resolve(pidFile)).strip());
        var process = ProcessHandle.of(pid).orElseThrow();
        process.destroyForcibly();
        process.onExit().join();
    }

    /**
     * Returns the engine's IDs of the Pods' containers.
     *
     * @param running whether to omit terminated containers
     */
    List<String> containers(boolean running) throws IOException {
        try (var pods = Files.list(dataDirectory.resolve("nodes/node-1/pods"))) {
            return pods.map(pod -> "label=io.kubernetes.pod.uid=" + pod.getFileName())
                    .flatMap(label ->
                            docker("ps", running ? "-q" : "-aq", "--filter", label).lines())
                    .toList();
        }
    }

    @Override
    public Path dataDirectory() {
        return dataDirectory;
    }

    @Override
    public URI server() {
        return URI.create("https://127.0.0.1:" + ports.api());
    }

    /** Returns the fields that identify a ConfigMap and its version. */
    String identity(String configMap) {
        return get(
                "get",
                "configmap",
                configMap,
                "-o",
                "jsonpath={.metadata.uid} {.metadata.resourceVersion} {.data.n}");
    }

    /** Runs etcdctl with the environment that {@code ./kaptan env} prints. */
    ExternalCommand.Result etcdctl(String... args) {
        var all = new ArrayList<>(List.of("etcdctl"));
        all.addAll(List.of(args));
        return ExternalCommand.of(all.toArray(String[]::new))
                .with(environment())
                .run(COMMAND_TIMEOUT);
    }

    Map<String, String> environment() {
        return launcher("env")
                .orThrow()
                .lines()
                .map(line -> line.replaceFirst("^export ", "").replace("'", "").split("=", 2))
                .collect(Collectors.toMap(each -> each[0], each -> each[1]));
    }

    static String docker(String... args) {
        var all = new ArrayList<>(List.of("docker"));
        all.addAll(List.of(args));
        return ExternalCommand.of(all.toArray(String[]::new))
                .run(COMMAND_TIMEOUT)
                .orThrow()
                .strip();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        var output =
                Stream.of("logs/kaptan.log", "logs/stdout.log")
                        .map(dataDirectory::resolve)
                        .filter(Files::isReadable)
                        .map(LaunchedCluster::readLatin1)
                        .toList();
        keep(output);
        launcher("reset");
        try {
            backingStore.close();
        } catch (Exception e) {
            throw new AssertionError("what the cluster stood on cannot be ended", e);
        }
        // A loop over many objects survives these errors, so the test itself may have passed.
        assertThat(
                        output.stream()
                                .flatMap(String::lines)
                                .filter(NOT_IN_THE_EXECUTABLE.asPredicate()))
                .isEmpty();
    }

    /** The reset deletes the logs and the events, which a failed test needs. */
    private void keep(List<String> logs) {
        try {
            var file =
                    Files.createDirectories(Path.of("target/cluster-logs"))
                            .resolve(dataDirectory.getFileName() + "-" + ports.api() + ".log");
            var events =
                    Files.exists(dataDirectory.resolve("run/kaptan.pid"))
                                    && ExternalTools.kubectlInstalled()
                            ? kubectl("get", "events", "--all-namespaces", "--request-timeout=2s")
                                    .all()
                            : "";
            Files.writeString(file, String.join("\n", logs) + events);
            System.out.println("The cluster's logs and events are in " + file.toAbsolutePath());
        } catch (IOException e) {
            System.err.println("The cluster's logs are lost: " + e);
        }
    }

    /** Reads a log in which a killed process may have left half a character. */
    private static String readLatin1(Path log) {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
