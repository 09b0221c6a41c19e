package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.testing.ExternalCommand;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A data directory on a {@link SimulatedHost}, and the faults that a step injects into it. */
final class ModelHost {

    static final Duration TIMEOUT = Duration.ofMinutes(4);
    static final String KEYS = "pki/encryption.yaml";

    private static final List<String> REPLACEABLE =
            List.of(KEYS, "config.yaml", "metadata.yaml", "kubeconfig", "pki/ca.crt");

    /** The directories in which a command's steps show, unlike the writes of a running cluster. */
    private static final List<String> WATCHED =
            List.of("..", ".", "pki", "run", "snapshots", "nodes");

    /** A version of a file in the data directory. */
    record Copy(String name, String text) {}

    enum Outcome {
        SUCCEEDED,
        REJECTED,
        KILLED
    }

    final SimulatedHost host;
    final Path data;
    private final Set<Copy> copies = new LinkedHashSet<>();
    private Path build;

    ModelHost(SimulatedHost host, Path data, Path build) {
        this.host = host;
        this.data = data;
        this.build = build;
    }

    void install(Path other) {
        build = other;
    }

    private ExternalCommand command(List<String> args) {
        var line = new ArrayList<>(List.of("./kaptan"));
        line.addAll(args);
        line.add("--data-dir=" + data);
        // No process of a sequence lives long enough for the optimizing compiler to pay off.
        var variables =
                new HashMap<>(Map.of("KAPTAN_DIST", build.toString(), "KAPTAN_TIERED", "1"));
        if (!build.equals(LaunchedCluster.DIST)) {
            variables.put("KAPTAN_NO_AOT", "1");
        }
        return host.command(line).with(variables);
    }

    ExternalCommand.Result kaptan(String... args) {
        return command(List.of(args)).run(TIMEOUT.multipliedBy(4));
    }

    /** Runs a command that must succeed, or give its reason in one line if it may be rejected. */
    Outcome attempt(boolean mayReject, String... command) {
        var result = kaptan(command);
        if (result.exitCode() == 0 || !mayReject) {
            result.orThrow();
            return Outcome.SUCCEEDED;
        }
        System.out.println("    " + result.errors().strip());
        // A restart that falls back to the previous options also reports what is wrong with those.
        assertThat(result.errors().strip().lines())
                .hasSizeBetween(1, command[0].equals("restart") ? 2 : 1)
                .allMatch(line -> line.startsWith("kaptan: "));
        return Outcome.REJECTED;
    }

    ExternalCommand.Result kubectl(String input, String... args) {
        var line =
                Stream.of(
                        "kubectl",
                        "--kubeconfig=" + data.resolve("kubeconfig"),
                        "--cache-dir=" + data.resolveSibling("kubectl"));
        return host.command(Stream.concat(line, Stream.of(args)).toList())
                .withInput(input)
                .run(TIMEOUT.multipliedBy(2));
    }

    /**
     * Runs a command, and kills it once this many files have been created or deleted. Unlike a
     * delay, that reaches the same step on a fast and on a slow host.
     *
     * @return whether it had succeeded by then
     */
    boolean killDuring(int changes, boolean withCluster, String... args)
            throws IOException, InterruptedException {
        var command = command(List.of(args));
        var builder =
                new ProcessBuilder(command.args())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(command.environment());
        try (var watcher = data.getFileSystem().newWatchService()) {
            var process = builder.start();
            var unwatched = new ArrayList<>(WATCHED);
            long end = System.nanoTime() + TIMEOUT.toNanos();
            for (int seen = 0;
                    seen <= changes && process.isAlive() && System.nanoTime() - end < 0; ) {
                for (var name : List.copyOf(unwatched)) {
                    var directory = data.resolve(name).normalize();
                    if (Files.isDirectory(directory)) {
                        directory.register(watcher, ENTRY_CREATE, ENTRY_DELETE);
                        unwatched.remove(name);
                    }
                }
                var key = watcher.poll(20, TimeUnit.MILLISECONDS);
                if (key != null) {
                    seen += key.pollEvents().size();
                    key.reset();
                }
            }
            process.destroyForcibly();
            if (withCluster) {
                kill(" dev.kaptan.");
            }
            return process.waitFor() == 0;
        }
    }

    /** Returns the processes whose command line names the data directory and has this text. */
    List<ProcessHandle> processes(String text) {
        return ProcessHandle.allProcesses()
                .filter(process -> {
                    var line = procFile(process, "cmdline").replace('\0', ' ');
                    return line.contains(text)
                            && (line.contains(data + " ") || line.contains(data + "/"));
                })
                .toList();
    }

    void kill(String text) {
        TestCluster.eventually(
                "the end of" + text,
                TIMEOUT,
                () -> {
                    var found = processes(text);
                    found.forEach(ProcessHandle::destroyForcibly);
                    return found.isEmpty();
                });
    }

    /** Returns the first processes of the real containers whose environment has this text. */
    List<ProcessHandle> containers(String variable) {
        return processes("containerd-shim").stream()
                .flatMap(ProcessHandle::children)
                .filter(process -> procFile(process, "environ").contains(variable))
                .toList();
    }

    private static String procFile(ProcessHandle process, String name) {
        try {
            return Files.readString(
                    Path.of("/proc/" + process.pid(), name), StandardCharsets.ISO_8859_1);
        } catch (IOException exited) {
            return "";
        }
    }

    boolean isWorker() {
        return Files.exists(new DataDirectoryLayout(data).membership());
    }

    boolean sharesControlPlane() {
        return Files.exists(new DataDirectoryLayout(data).controlPlane());
    }

    int nodes() throws IOException {
        return new ConfigFile(data).read().number(ClusterSetting.NODES);
    }

    /** Starts the host unless it runs. What a killed command has begun may still be going on. */
    void recover(String... up) {
        var result = isWorker() ? kaptan("join") : kaptan(up);
        for (int retries = 0; retries < 2 && result.exitCode() != 0; retries++) {
            result = isWorker() ? kaptan("restart", "--force") : kaptan(up);
        }
        result.orThrow();
    }

    Copy copyOf(String name) throws IOException {
        return new Copy(name, Files.readString(data.resolve(name)));
    }

    /** Replaces the file atomically, because the cluster may be reading it. */
    void put(Copy copy) throws IOException {
        DurableFiles.write(data.resolve(copy.name()), copy.text());
    }

    /** Keeps the current version of each file that a user might restore later. */
    void keepCopies() throws IOException {
        for (var name : REPLACEABLE) {
            if (Files.exists(data.resolve(name))) {
                copies.add(copyOf(name));
            }
        }
    }

    List<Copy> staleCopies() throws IOException {
        var stale = new ArrayList<Copy>();
        for (var copy : copies) {
            if (!copy.equals(copyOf(copy.name()))) {
                stale.add(copy);
            }
        }
        return stale;
    }

    /** Returns the size and modification time of everything in the directory. */
    Map<Path, String> listing() throws IOException {
        var listing = new TreeMap<Path, String>();
        try (var files = Files.walk(data)) {
            for (var file : files.toList()) {
                listing.put(
                        file,
                        Files.readAttributes(
                                        file, "size,lastModifiedTime", LinkOption.NOFOLLOW_LINKS)
                                .toString());
            }
        }
        return listing;
    }

    void reset() {
        kaptan("reset", "--force").orThrow();
        TestCluster.eventually("the end of all processes", TIMEOUT, () -> processes("").isEmpty());
        assertThat(data).doesNotExist();
    }
}
