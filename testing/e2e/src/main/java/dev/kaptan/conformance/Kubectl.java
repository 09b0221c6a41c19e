package dev.kaptan.conformance;

import io.fabric8.kubernetes.client.Config;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the host's {@code kubectl} against the cluster, in the test's namespace. */
final class Kubectl implements AutoCloseable {

    private static final long TIMEOUT_SECONDS = 180;
    private static final String NAME = "conformance";

    private final Path directory;
    private final List<Process> started = new ArrayList<>();
    private int runs;

    private Kubectl(Path directory) {
        this.directory = directory;
    }

    static Kubectl of(ClusterFixture cluster) throws IOException {
        var kubectl = new Kubectl(Files.createTempDirectory("conformance"));
        Files.writeString(
                kubectl.directory.resolve("kubeconfig"),
                kubeconfig(cluster.client().getConfiguration(), cluster.namespace()));
        return kubectl;
    }

    private static String kubeconfig(Config config, String namespace) {
        ObjectNode json = JsonTrees.object().put("apiVersion", "v1").put("kind", "Config");
        json.put("current-context", NAME);
        ObjectNode cluster = named(json, "clusters", "cluster");
        put(cluster, "server", config.getMasterUrl());
        put(cluster, "certificate-authority-data", config.getCaCertData());
        put(cluster, "certificate-authority", config.getCaCertFile());
        ObjectNode user = named(json, "users", "user");
        put(user, "client-certificate-data", config.getClientCertData());
        put(user, "client-certificate", config.getClientCertFile());
        put(user, "client-key-data", config.getClientKeyData());
        put(user, "client-key", config.getClientKeyFile());
        put(user, "token", config.getOauthToken());
        ObjectNode context = named(json, "contexts", "context");
        context.put("cluster", NAME).put("user", NAME).put("namespace", namespace);
        return json.toString();
    }

    private static ObjectNode named(ObjectNode config, String list, String field) {
        return config.putArray(list).addObject().put("name", NAME).putObject(field);
    }

    private static void put(ObjectNode json, String field, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            json.put(field, value);
        }
    }

    /**
     * A command's exit code and output.
     *
     * @param text standard output
     * @param errors standard error
     */
    record CommandOutput(int code, String text, String errors) {}

    /** Runs a command that must succeed, and returns its standard output. */
    String run(String... arguments) throws Exception {
        return runWithInput("", arguments);
    }

    /** Runs a command that must succeed, with a YAML or JSON manifest on standard input. */
    String runWithInput(String input, String... arguments) throws Exception {
        CommandOutput output = attempt(input, arguments);
        Expect.same(0, output.code(), "the exit code of " + List.of(arguments) + " " + output);
        return output.text();
    }

    CommandOutput attempt(String input, String... arguments) throws Exception {
        runs++;
        // Prepend "---", because kubectl 1.32 parses a manifest that starts with a brace as JSON.
        Path in = Files.writeString(file("in"), input.isEmpty() ? "" : "---\n" + input);
        Path errors = file("errors");
        Process process = start(in.toFile(), errors.toFile(), arguments);
        Path text = file("out");
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("kubectl did not end: " + List.of(arguments));
        }
        return new CommandOutput(
                process.exitValue(), Files.readString(text), Files.readString(errors));
    }

    private Path file(String what) {
        return directory.resolve(runs + "." + what);
    }

    private Process start(File in, File errors, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of("kubectl"));
        command.addAll(List.of(arguments));
        command.add("--kubeconfig=" + directory.resolve("kubeconfig"));
        return new ProcessBuilder(command)
                .redirectInput(in)
                .redirectOutput(file("out").toFile())
                .redirectError(errors)
                .start();
    }

    /**
     * Starts a command that runs until this object is closed.
     *
     * @return the file that receives its standard output
     */
    Path background(String... arguments) throws IOException {
        runs++;
        Path in = Files.writeString(file("in"), "");
        started.add(start(in.toFile(), file("errors").toFile(), arguments));
        return file("out");
    }

    /** Returns a path for a temporary file or socket, deleted on close. */
    Path path(String name) {
        return directory.resolve(name);
    }

    @Override
    public void close() throws IOException {
        for (Process process : started) {
            process.destroy();
            process.onExit().join();
        }
        try (var files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
        Files.delete(directory);
    }
}
