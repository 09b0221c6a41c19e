package dev.kaptan.rehearsal.tool;

import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.process.ClientProcesses;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.Cleanups;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the user's programs, with caches in a temporary directory. Thread-safe. */
public final class Tools implements AutoCloseable {

    /** The limit for a program that needs no cluster, such as a download. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** As the value of a variable, leaves the user's own. */
    static final String INHERITED = "";

    /** Keeps a URL in a repository from naming a local path or a program. */
    public static final Map<String, String> ONLY_REMOTE_GIT =
            Map.of("GIT_ALLOW_PROTOCOL", "https:http:ssh", "GIT_TERMINAL_PROMPT", "0");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

    private final ToolSettings settings;
    private final Shared shared;

    /** What the tools of all releases have in common. */
    private record Shared(
            Cleanups cleanups,
            ClientProcesses processes,
            Path scratch,
            List<String> online,
            AtomicInteger paths,
            Map<List<?>, FutureTask<Path>> results) {}

    private Tools(ToolSettings settings, Shared shared) {
        this.settings = settings;
        this.shared = shared;
    }

    /**
     * @param runsOperators whether programs other than Helm and kubectl will use a cluster
     * @param online precedes each program that has no cluster
     */
    public static Tools open(ToolSettings settings, boolean runsOperators, List<String> online)
            throws IOException {
        var cleanups = new Cleanups();
        var scratch = Files.createTempDirectory("kaptan-rehearse-").toRealPath();
        cleanups.add(() -> FileTrees.delete(scratch));
        try {
            return new Tools(
                    settings,
                    new Shared(
                            cleanups,
                            cleanups.own(new ClientProcesses(!runsOperators)),
                            scratch,
                            online,
                            new AtomicInteger(),
                            new ConcurrentHashMap<>()));
        } catch (RuntimeException e) {
            cleanups.close();
            throw e;
        }
    }

    /** Returns the tools for another release. They end together with these. */
    public Tools forRelease(String release, String namespace) {
        return new Tools(
                new ToolSettings(
                        settings.helm(),
                        settings.kubectl(),
                        release,
                        namespace,
                        List.of(),
                        List.of(),
                        settings.options()),
                shared);
    }

    /** Computes a file or a directory once for each key. A failure is repeated. */
    public Path once(List<?> key, Callable<Path> work) throws IOException, InterruptedException {
        var task = shared.results.computeIfAbsent(key, any -> new FutureTask<>(work));
        task.run();
        return resultOf(task);
    }

    /** Waits for a task, and throws what it has thrown. */
    public static <T> T resultOf(Future<T> task) throws IOException, InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case InterruptedException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }

    public ToolSettings settings() {
        return settings;
    }

    /** Returns the port on which the programs reach a cluster. */
    public int port() {
        return shared.processes.port();
    }

    /** Returns a path that does not exist yet. */
    public Path newPath(String name) {
        return shared.scratch.resolve(shared.paths.incrementAndGet() + "-" + name);
    }

    /** Returns a new file with objects or values, as a stream of documents. */
    public Path write(List<? extends JsonNode> documents) throws IOException {
        return Files.writeString(
                newPath("input.json"),
                documents.stream().map(JsonNode::toString).collect(Collectors.joining("\n")));
    }

    /**
     * Returns the output of {@code helm upgrade --help}, which tells the options of the user's
     * version.
     */
    public String helmHelp() throws IOException, InterruptedException {
        return Files.readString(
                once(
                        List.of("help"),
                        () ->
                                outputOf(
                                        "Helm fails",
                                        List.of(settings.helm(), "upgrade", "--help"),
                                        Map.of())));
    }

    /** Helm may read its configuration and plugins, but keeps its releases and caches here. */
    private Map<String, String> variables(Path cache) {
        return new HashMap<>(
                Map.of(
                        "HELM_DRIVER", "secret",
                        "HELM_DEBUG", "false",
                        "HELM_NAMESPACE", settings.namespace(),
                        "HELM_CACHE_HOME", shared.scratch.resolve("helm").toString(),
                        "HELM_REPOSITORY_CACHE",
                                shared.scratch.resolve("helm/repository").toString(),
                        "HELM_CONTENT_CACHE", shared.scratch.resolve("helm/content").toString(),
                        "KUBECACHEDIR", cache.toString(),
                        "KUBERC", "off"));
    }

    /**
     * Starts a client of a cluster.
     *
     * @param cluster tells the discovery caches of different clusters apart
     */
    public ClientProcesses.Client start(
            List<String> command, RequestHandler handler, String cluster) {
        return launch(command, variables(shared.scratch.resolve("kube-" + cluster)), handler);
    }

    private ClientProcesses.Client launch(
            List<String> command, Map<String, String> variables, @Nullable RequestHandler handler) {
        try {
            return shared.processes.start(command, variables, handler, settings.namespace());
        } catch (IOException e) {
            var program = command.getFirst();
            if (!String.valueOf(e.getMessage()).startsWith("Cannot run program")) {
                throw new UncheckedIOException(e);
            }
            throw missing(program, e);
        }
    }

    private UserException missing(String program, @Nullable Throwable cause) {
        var option =
                program.equals(settings.helm())
                        ? ", or name it with --helm"
                        : program.equals(settings.kubectl()) ? ", or name it with --kubectl" : "";
        return new UserException(
                "cannot run %s: install it on the PATH%s".formatted(program, option), cause);
    }

    /** Runs a program that has no cluster. */
    ToolOutput run(List<String> command, Map<String, String> more) throws InterruptedException {
        var variables = variables(shared.scratch.resolve("kube"));
        variables.putAll(more);
        variables.values().removeIf(INHERITED::equals);
        var deadline = Deadline.in(TIMEOUT);
        try (var client =
                launch(
                        Stream.concat(shared.online.stream(), command.stream()).toList(),
                        variables,
                        null)) {
            do {
                var code = client.exitCode();
                if (code != null) {
                    return new ToolOutput(code, client.output());
                }
            } while (deadline.pause(POLL_INTERVAL));
        }
        throw new UserException(
                "%s did not end within %s"
                        .formatted(command.getFirst(), GoDuration.format(TIMEOUT)));
    }

    /**
     * Runs a program that has no cluster, and returns the file with its standard output.
     *
     * @param failure begins the message if it fails
     * @throws UserException if it fails
     */
    public Path outputOf(String failure, List<String> command, Map<String, String> more)
            throws InterruptedException {
        var file = newPath("output.yaml");
        var words =
                new ArrayList<>(
                        List.of(
                                "/bin/sh",
                                "-c",
                                "command -v \"$1\" >/dev/null || exit 127; exec \"$@\" >\"$0\"",
                                file.toString()));
        words.addAll(command);
        var output = run(words, more);
        if (output.exitCode() == 127) {
            throw missing(command.getFirst(), null);
        }
        if (!output.succeeded()) {
            throw new UserException(failure + ": " + output.error());
        }
        return file;
    }

    /** Returns the command that installs a chart, or upgrades to it. */
    public List<String> upgradeCommand(Version.Chart chart) {
        return Stream.of(
                        List.of(
                                settings.helm(),
                                "upgrade",
                                "--install",
                                settings.release(),
                                chart.path().toString()),
                        chart.values(),
                        chart.options(),
                        settings.options())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the command that returns to a revision of the release. */
    public List<String> rollbackCommand(String revision) {
        var words =
                new ArrayList<>(List.of(settings.helm(), "rollback", settings.release(), revision));
        settings.options().stream()
                .filter(each -> each.matches("--(force[a-z-]*|no-hooks|server-side=.*)"))
                .forEach(words::add);
        return words;
    }

    /**
     * Returns what a chart renders to without a cluster.
     *
     * @throws UserException if it does not render
     */
    public List<Manifest> render(Version.Chart chart, String kubernetesVersion)
            throws IOException, InterruptedException {
        var words =
                new ArrayList<>(
                        List.of(
                                settings.helm(),
                                "template",
                                settings.release(),
                                chart.path().toString(),
                                "--kube-version",
                                kubernetesVersion));
        words.addAll(settings.renderingOptions());
        words.addAll(chart.values());
        while (true) {
            try {
                return ManifestDocuments.read(
                        outputOf(chart.label() + " does not render", words, Map.of()),
                        chart.label());
            } catch (IllegalArgumentException failed) {
                var wanted =
                        ToolOutput.wantedKinds(String.valueOf(failed.getMessage())).stream()
                                .map(each ->
                                        "--api-versions=%1$s/%2$s,%1$s/%2$s/%3$s"
                                                .formatted(
                                                        each.group(), each.version(), each.kind()))
                                .toList();
                if (words.containsAll(wanted)) {
                    throw failed;
                }
                words.addAll(wanted);
            }
        }
    }

    /** Kills all programs, and deletes the temporary directory. */
    @Override
    public void close() {
        shared.cleanups.close();
    }
}
