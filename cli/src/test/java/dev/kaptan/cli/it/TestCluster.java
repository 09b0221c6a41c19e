package dev.kaptan.cli.it;

import dev.kaptan.cli.cluster.FreePorts;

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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster of its own, started as users start it: by {@code ./kaptan up}. */
public final class TestCluster implements AutoCloseable {

    static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    private static final Duration LONG = Duration.ofMinutes(3);

    /** The first start after a build trains the JVM before. */
    private static final Duration START = Duration.ofMinutes(10);

    private final Path dataDirectory;
    private final FreePorts ports;
    private final int nodes;
    private final List<String> more;
    private final Map<String, String> settings;

    /** What it stands on and nobody else does; it goes after the cluster. */
    private AutoCloseable ground = () -> {};

    private TestCluster(
            Path dataDirectory,
            FreePorts ports,
            int nodes,
            List<String> more,
            Map<String, String> settings) {
        this.dataDirectory = dataDirectory;
        this.ports = ports;
        this.nodes = nodes;
        this.more = more;
        this.settings = settings;
    }

    /**
     * @param more options of {@code ./kaptan}
     */
    public static TestCluster up(int nodes, String... more) {
        return up(Map.of(), nodes, more);
    }

    /**
     * @param settings of the services, as environment
     */
    static TestCluster up(Map<String, String> settings, int nodes, String... more) {
        return create(settings, nodes, more).started();
    }

    /** As {@link #up}, on a store of its own or on an etcd of its own. */
    static TestCluster on(StoreBackend store, Map<String, String> settings, int nodes) {
        return switch (store) {
            case OURS -> up(settings, nodes);
            case ETCD -> {
                var etcd = RealEtcd.start();
                var cluster = create(settings, nodes, etcd.options());
                cluster.ground = etcd;
                yield cluster.started();
            }
        };
    }

    private static TestCluster create(Map<String, String> settings, int nodes, String... more) {
        try {
            return new TestCluster(
                    Files.createTempDirectory("kaptan-it"),
                    FreePorts.find(nodes),
                    nodes,
                    List.of(more),
                    settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Nothing is left of one that does not start. */
    private TestCluster started() {
        try {
            start();
            return this;
        } catch (AssertionError e) {
            close();
            throw e;
        }
    }

    String start() {
        return launcher("up").orThrow();
    }

    ExternalCommand.Result launcher(String... command) {
        var words = new ArrayList<>(List.of("./kaptan"));
        words.addAll(List.of(command));
        words.addAll(List.of("--data-dir", dataDirectory.toString()));
        words.addAll(List.of("--port", String.valueOf(ports.api())));
        words.addAll(List.of("--state-port", String.valueOf(ports.state())));
        words.addAll(List.of("--nodes", String.valueOf(nodes)));
        words.addAll(more);
        return ExternalCommand.of(words.toArray(String[]::new))
                .in(ROOT)
                .with(launcherEnvironment())
                .run(START);
    }

    /** As {@link #launcher}, without the options that the cluster was started with. */
    ExternalCommand.Result plainLauncher(String... command) {
        var words =
                Stream.of(
                        List.of("./kaptan"),
                        List.of(command),
                        List.of("--data-dir", dataDirectory.toString()));
        return ExternalCommand.of(words.flatMap(List::stream).toArray(String[]::new))
                .in(ROOT)
                .with(launcherEnvironment())
                .run(START);
    }

    private Map<String, String> launcherEnvironment() {
        var environment = new HashMap<>(settings);
        environment.put("KAPTAN_DIST", ROOT.resolve("cli/target/kaptan").toString());
        return environment;
    }

    /** Where the store keeps its data. */
    String store() {
        return dataDirectory.resolve("state").toString();
    }

    /** Removes what the store of a stopped cluster has kept. */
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

    /** Ends the process as a power cut would. */
    void killHard() {
        kill("run/supervisor.pid");
        crash();
    }

    /** Ends the cluster's process and leaves its supervisor. */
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
     * The engine's ids of the containers of its Pods.
     *
     * @param running only those that run, else also those that have ended
     */
    List<String> containers(boolean running) throws IOException {
        try (var pods = Files.list(dataDirectory.resolve("nodes/node-1/pods"))) {
            return pods.map(pod -> "label=io.kubernetes.pod.uid=" + pod.getFileName())
                    .flatMap(label ->
                            docker("ps", running ? "-q" : "-aq", "--filter", label).lines())
                    .toList();
        }
    }

    public ExternalCommand.Result kubectl(String... words) {
        return kubectlCommand(words).run(LONG);
    }

    public ExternalCommand.Result apply(String yaml) {
        return kubectlCommand("apply", "-f", "-").withInput(yaml).run(LONG);
    }

    /** kubectl with something typed into it. */
    ExternalCommand.Result type(String input, String... words) {
        return kubectlCommand(words).withInput(input).run(LONG);
    }

    /** kubectl that runs on beside the test. */
    public ExternalCommand.BackgroundProcess begin(String... words) {
        return kubectlCommand(words).begin();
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

    /** Output of a kubectl command that must succeed. */
    public String get(String... words) {
        return kubectl(words).orThrow().strip();
    }

    /** What tells a ConfigMap of a test from any other, and its versions from each other. */
    String identity(String configMap) {
        return get(
                "get",
                "configmap",
                configMap,
                "-o",
                "jsonpath={.metadata.uid} {.metadata.resourceVersion} {.data.n}");
    }

    private ExternalCommand kubectlCommand(String... words) {
        return kubectlWith(Map.of(), words);
    }

    /** kubectl as before it took to WebSockets, and as most tools built on client-go still are. */
    ExternalCommand kubectlOverSpdy(String... words) {
        return kubectlWith(
                Map.of(
                        "KUBECTL_REMOTE_COMMAND_WEBSOCKETS", "false",
                        "KUBECTL_PORT_FORWARD_WEBSOCKETS", "false"),
                words);
    }

    private ExternalCommand kubectlWith(Map<String, String> settings, String... words) {
        var all = new ArrayList<>(List.of("kubectl"));
        all.addAll(List.of(words));
        var environment = new HashMap<>(settings);
        environment.put("KUBECONFIG", kubeconfig().toString());
        return ExternalCommand.of(all.toArray(String[]::new)).with(environment);
    }

    /** etcdctl with what {@code ./kaptan env} says. */
    ExternalCommand.Result etcdctl(String... words) {
        var all = new ArrayList<>(List.of("etcdctl"));
        all.addAll(List.of(words));
        return ExternalCommand.of(all.toArray(String[]::new)).with(environment()).run(LONG);
    }

    Map<String, String> environment() {
        return launcher("env")
                .orThrow()
                .lines()
                .map(line -> line.replaceFirst("^export ", "").replace("'", "").split("=", 2))
                .collect(Collectors.toMap(each -> each[0], each -> each[1]));
    }

    /** Looks again until the condition holds; fails with what was last seen after the time. */
    static <T> T eventually(
            String what,
            Duration longest,
            java.util.function.Supplier<T> look,
            Predicate<T> holds) {
        var deadline = System.nanoTime() + longest.toNanos();
        T seen;
        do {
            seen = look.get();
            if (holds.test(seen)) {
                return seen;
            }
            pause();
        } while (System.nanoTime() < deadline);
        throw new AssertionError(what + " did not happen within " + longest + "; seen: " + seen);
    }

    public static void eventually(String what, Duration longest, BooleanSupplier holds) {
        eventually(what, longest, holds::getAsBoolean, Boolean::booleanValue);
    }

    private static void pause() {
        try {
            Thread.sleep(200);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    static String docker(String... words) {
        var all = new ArrayList<>(List.of("docker"));
        all.addAll(List.of(words));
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
            ground.close();
        } catch (Exception e) {
            throw new AssertionError("what the cluster stood on cannot be ended", e);
        }
    }
}
