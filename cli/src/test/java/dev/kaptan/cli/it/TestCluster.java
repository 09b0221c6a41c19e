package dev.kaptan.cli.it;

import dev.kaptan.cli.cluster.FreePorts;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A dedicated test cluster, started as users start one, with {@code ./kaptan up}. */
public final class TestCluster implements AutoCloseable {

    static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    private static final Duration LONG = Duration.ofMinutes(3);

    /** The first start after a build includes the JVM training run. */
    private static final Duration START = Duration.ofMinutes(10);

    private final Path dataDirectory;
    private final FreePorts ports;
    private final int nodes;
    private final List<String> extraFlags;
    private final Map<String, String> settings;

    /** A resource that only this cluster uses; it is closed after the cluster. */
    private AutoCloseable backingStore = () -> {};

    private TestCluster(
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
    public static TestCluster up(int nodes, String... extraFlags) {
        return up(Map.of(), nodes, extraFlags);
    }

    /**
     * @param settings service properties, as environment variables
     */
    static TestCluster up(Map<String, String> settings, int nodes, String... extraFlags) {
        return create(settings, nodes, extraFlags).started();
    }

    /** Like {@link #up}, on the built-in store or on a dedicated etcd. */
    static TestCluster on(StoreBackend store, Map<String, String> settings, int nodes) {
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

    private static TestCluster create(
            Map<String, String> settings, int nodes, String... extraFlags) {
        try {
            return new TestCluster(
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
    static TestCluster in(Path dataDirectory, Map<String, String> settings, String... extraFlags) {
        return new TestCluster(dataDirectory, FreePorts.find(1), 1, List.of(extraFlags), settings);
    }

    /** Starts the cluster, and removes it if it fails to start. */
    private TestCluster started() {
        try {
            start();
            return this;
        } catch (AssertionError | RuntimeException e) {
            close();
            throw e;
        }
    }

    String start() {
        return launcher("up").orThrow();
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
        environment.put("KAPTAN_DIST", ROOT.resolve("cli/target/kaptan").toString());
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

    public ExternalCommand.Result kubectl(String... args) {
        return kubectlCommand(args).run(LONG);
    }

    public ExternalCommand.Result apply(String yaml) {
        return kubectlCommand("apply", "-f", "-").withInput(yaml).run(LONG);
    }

    /** Runs kubectl with the given standard input. */
    ExternalCommand.Result kubectlWithInput(String input, String... args) {
        return kubectlCommand(args).withInput(input).run(LONG);
    }

    /** Runs kubectl in the background. */
    public ExternalCommand.BackgroundProcess kubectlInBackground(String... args) {
        return kubectlCommand(args).start();
    }

    public Path kubeconfig() {
        return dataDirectory.resolve("kubeconfig");
    }

    Path dataDirectory() {
        return dataDirectory;
    }

    public String server() {
        return "https://127.0.0.1:" + ports.api();
    }

    /** Runs a kubectl command that must succeed, and returns its output. */
    public String get(String... args) {
        return kubectl(args).orThrow().strip();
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

    private ExternalCommand kubectlCommand(String... args) {
        return kubectlWith(Map.of(), args);
    }

    /**
     * Returns a kubectl command that uses SPDY instead of WebSockets, as older versions and most
     * client-go tools do.
     */
    ExternalCommand kubectlOverSpdy(String... args) {
        return kubectlWith(
                Map.of(
                        "KUBECTL_REMOTE_COMMAND_WEBSOCKETS", "false",
                        "KUBECTL_PORT_FORWARD_WEBSOCKETS", "false"),
                args);
    }

    private ExternalCommand kubectlWith(Map<String, String> settings, String... args) {
        var all = new ArrayList<>(List.of("kubectl"));
        all.addAll(List.of(args));
        var environment = new HashMap<>(settings);
        environment.put("KUBECONFIG", kubeconfig().toString());
        return ExternalCommand.of(all.toArray(String[]::new)).with(environment);
    }

    /** Runs etcdctl with the environment that {@code ./kaptan env} prints. */
    ExternalCommand.Result etcdctl(String... args) {
        var all = new ArrayList<>(List.of("etcdctl"));
        all.addAll(List.of(args));
        return ExternalCommand.of(all.toArray(String[]::new)).with(environment()).run(LONG);
    }

    Map<String, String> environment() {
        return launcher("env")
                .orThrow()
                .lines()
                .map(line -> line.replaceFirst("^export ", "").replace("'", "").split("=", 2))
                .collect(Collectors.toMap(each -> each[0], each -> each[1]));
    }

    /** Polls until the condition is true; on timeout, fails with the last value seen. */
    static <T> T eventually(
            String what, Duration timeout, Supplier<T> probe, Predicate<T> condition) {
        return Polling.await(what, timeout)
                .pollInterval(Duration.ofMillis(200))
                .until(probe::get, condition);
    }

    public static void eventually(String what, Duration timeout, BooleanSupplier condition) {
        eventually(what, timeout, condition::getAsBoolean, Boolean::booleanValue);
    }

    static String docker(String... args) {
        var all = new ArrayList<>(List.of("docker"));
        all.addAll(List.of(args));
        return ExternalCommand.of(all.toArray(String[]::new)).run(LONG).orThrow().strip();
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
        launcher("reset");
        try {
            backingStore.close();
        } catch (Exception e) {
            throw new AssertionError("what the cluster stood on cannot be ended", e);
        }
    }
}
