package dev.kaptan.rehearsal.tool;

import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.process.ClientProcesses;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.MonotonicClock;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the user's programs, with caches in a temporary directory. For one thread. */
public final class Tools implements AutoCloseable {

    /** The limit for a program that needs no cluster, such as a download. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** As the value of a variable, leaves the user's own. */
    static final String INHERITED = "";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

    private final ToolSettings settings;
    private final Cleanups cleanups = new Cleanups();
    private final ClientProcesses processes;
    private final Path scratch;
    private int paths;

    /**
     * @param runsOperators whether programs other than Helm and kubectl will use a cluster
     */
    public Tools(ToolSettings settings, boolean runsOperators) throws IOException {
        this.settings = settings;
        scratch = Files.createTempDirectory("kaptan-rehearse-");
        cleanups.add(() -> FileTrees.delete(scratch));
        try {
            processes = cleanups.own(new ClientProcesses(!runsOperators));
        } catch (RuntimeException e) {
            cleanups.close();
            throw e;
        }
    }

    public ToolSettings settings() {
        return settings;
    }

    /** Returns the port on which the programs reach a cluster. */
    public int port() {
        return processes.port();
    }

    /** Returns a path that does not exist yet. */
    Path newPath(String name) {
        return scratch.resolve(++paths + "-" + name);
    }

    /** Helm may read its configuration and plugins, but keeps its releases and caches here. */
    private Map<String, String> variables(Path cache) {
        return new HashMap<>(
                Map.of(
                        "HELM_DRIVER", "secret",
                        "HELM_DEBUG", "false",
                        "HELM_NAMESPACE", settings.namespace(),
                        "HELM_CACHE_HOME", scratch.resolve("helm").toString(),
                        "HELM_REPOSITORY_CACHE", scratch.resolve("helm/repository").toString(),
                        "HELM_CONTENT_CACHE", scratch.resolve("helm/content").toString(),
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
        return launch(command, variables(scratch.resolve("kube-" + cluster)), handler);
    }

    private ClientProcesses.Client launch(
            List<String> command, Map<String, String> variables, @Nullable RequestHandler handler) {
        try {
            return processes.start(command, variables, handler, settings.namespace());
        } catch (IOException e) {
            var program = command.getFirst();
            if (!String.valueOf(e.getMessage()).startsWith("Cannot run program")) {
                throw new UncheckedIOException(e);
            }
            throw missing(program, e);
        }
    }

    private IllegalArgumentException missing(String program, @Nullable Throwable cause) {
        var option =
                program.equals(settings.helm())
                        ? ", or name it with --helm"
                        : program.equals(settings.kubectl()) ? ", or name it with --kubectl" : "";
        return new IllegalArgumentException(
                "cannot run %s: install it on the PATH%s".formatted(program, option), cause);
    }

    /** Runs a program that has no cluster. */
    ToolOutput run(List<String> command, Map<String, String> more) throws InterruptedException {
        var variables = variables(scratch.resolve("kube"));
        variables.putAll(more);
        variables.values().removeIf(INHERITED::equals);
        var clock = new MonotonicClock();
        var end = clock.instant().plus(TIMEOUT);
        try (var client = launch(command, variables, null)) {
            while (clock.instant().isBefore(end)) {
                var code = client.exitCode();
                if (code != null) {
                    return new ToolOutput(code, client.output());
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
        throw new IllegalArgumentException(
                "%s did not end within %s"
                        .formatted(command.getFirst(), GoDuration.format(TIMEOUT)));
    }

    /**
     * Runs a program that has no cluster, and returns the file with its standard output.
     *
     * @param failure begins the message if it fails
     * @throws IllegalArgumentException if it fails
     */
    Path outputOf(String failure, List<String> command, Map<String, String> more)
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
            throw new IllegalArgumentException(failure + ": " + output.error());
        }
        return file;
    }

    /**
     * Returns the command that installs a version, or upgrades to it.
     *
     * @param withOptions whether the user's options are meant for this tool
     */
    public List<String> applyCommand(Version version, boolean withOptions) {
        var words = new ArrayList<String>();
        switch (version) {
            case Version.Chart chart -> {
                words.addAll(
                        List.of(
                                settings.helm(),
                                "upgrade",
                                "--install",
                                settings.release(),
                                chart.path().toString()));
                words.addAll(chart.values());
            }
            case Version.Plain plain ->
                    words.addAll(
                            List.of(
                                    settings.kubectl(),
                                    "apply",
                                    "--recursive",
                                    "--filename",
                                    plain.path().toString()));
        }
        if (withOptions) {
            words.addAll(settings.options());
        }
        return words;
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

    /** Returns what a chart renders to without a cluster, or null if it does not. */
    public @Nullable List<Manifest> render(Version.Chart chart, String kubernetesVersion)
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
        words.addAll(chart.values());
        words.addAll(settings.renderingOptions());
        try {
            return ManifestDocuments.read(outputOf(chart.label(), words, Map.of()), chart.label());
        } catch (IllegalArgumentException failed) {
            return null;
        }
    }

    /** Kills all programs, and deletes the temporary directory. */
    @Override
    public void close() {
        cleanups.close();
    }
}
