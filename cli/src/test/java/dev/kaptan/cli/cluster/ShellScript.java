package dev.kaptan.cli.cluster;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.EnvironmentVariable;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs the commands of simulated containers as host processes, with the container's environment.
 * Mount paths are replaced with their host paths. {@code sleep 1000} is not executed, but leaves
 * the container running.
 */
final class ShellScript implements ContainerScript {

    private static final String FOREVER = "sleep 1000";
    private static final int KEEP_RUNNING_EXIT_CODE = 222;
    private static final Duration LIFETIME = Duration.ofMillis(200);

    private final Map<String, ContainerSpec> specs = new ConcurrentHashMap<>();

    @Override
    public SimulatedBehavior behavior(ContainerSpec spec) {
        specs.put(key(spec.pod().uid(), spec.name()), spec);
        var command = new ArrayList<String>();
        if (spec.command() != null) {
            command.addAll(spec.command());
        }
        if (spec.args() != null) {
            command.addAll(spec.args());
        }
        if (command.isEmpty() || String.join(" ", command).equals(FOREVER)) {
            return SimulatedBehavior.runsForever();
        }
        ExecResult result = run(spec, command, new byte[0]);
        var behaviour =
                result.exitCode() == KEEP_RUNNING_EXIT_CODE
                        ? SimulatedBehavior.runsForever()
                        : SimulatedBehavior.exits(result.exitCode(), LIFETIME);
        return behaviour.writing(result.text().lines().toArray(String[]::new));
    }

    @Override
    public ExecResult exec(Container container, List<String> command, byte[] stdin) {
        ContainerSpec spec = specs.get(key(container.pod().uid(), container.name()));
        if (spec == null) {
            throw new IllegalStateException("no such container: " + container.name());
        }
        return run(spec, command, stdin);
    }

    private static String key(String podUid, String container) {
        return podUid + "/" + container;
    }

    private static ExecResult run(ContainerSpec spec, List<String> command, byte[] stdin) {
        var process = new ProcessBuilder(command.stream().map(each -> onHost(spec, each)).toList());
        var environment = process.environment();
        environment.keySet().removeIf(name -> !name.equals("PATH"));
        for (EnvironmentVariable variable : spec.env()) {
            environment.put(variable.name(), variable.value());
        }
        try {
            Process running = process.redirectErrorStream(true).start();
            try (var in = running.getOutputStream()) {
                in.write(stdin);
            }
            byte[] output = running.getInputStream().readAllBytes();
            return new ExecResult(running.waitFor(), output, new byte[0]);
        } catch (IOException e) {
            byte[] args = String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8);
            return new ExecResult(127, args, new byte[0]);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new IOException("interrupted", e));
        }
    }

    /** Replaces longer paths first, because mounts may be nested. */
    private static String onHost(ContainerSpec spec, String word) {
        String text = word.replace(FOREVER, "exit " + KEEP_RUNNING_EXIT_CODE);
        if (spec.mounts().isEmpty()) {
            return text;
        }
        var hostPaths =
                spec.mounts().stream()
                        .collect(Collectors.toMap(Mount::containerPath, Mount::hostPath));
        String paths =
                hostPaths.keySet().stream()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .map(Pattern::quote)
                        .collect(Collectors.joining("|"));
        return Pattern.compile(paths)
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(hostPaths.get(found.group())));
    }
}
