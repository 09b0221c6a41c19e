package dev.kaptan.runtime.embedded;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.linux.Enclosure;
import dev.kaptan.linux.ProcessDefaults;
import dev.kaptan.linux.Rootless;
import dev.kaptan.service.CpuQuota;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The containerd process of an embedded engine. It runs in its own session and keeps running when
 * Kaptan exits, because container output passes through it.
 */
final class ContainerdProcess {

    private static final Duration START_TIMEOUT = CpuQuota.stretch(Duration.ofSeconds(60));
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final EngineDirectoryLayout files;

    ContainerdProcess(EngineDirectoryLayout files) {
        this.files = files;
    }

    /** Finds the process by its command line, so no PID file is needed. */
    Optional<ProcessHandle> find() {
        return processesWithOption("--config", files.config().toString()).stream().findFirst();
    }

    /** Returns the parents of the engine's containers. */
    List<ProcessHandle> shims() {
        return processesWithOption("-address", files.socket().toString());
    }

    /** Returns the processes that have this option in their command line. */
    static List<ProcessHandle> processesWithOption(String option, String value) {
        var arguments = List.of(option, value);
        return ProcessHandle.allProcesses()
                .filter(process ->
                        Collections.indexOfSubList(commandLine(process.pid()), arguments) > 0)
                .toList();
    }

    /** Returns the directories of all embedded engines that are running on this host. */
    static List<Path> directories() {
        return ProcessHandle.allProcesses()
                .flatMap(process -> commandLine(process.pid()).stream())
                .filter(argument ->
                        argument.startsWith("/")
                                && argument.endsWith("/" + EngineDirectoryLayout.CONFIG))
                .map(argument -> Path.of(argument).resolveSibling(""))
                .toList();
    }

    private static List<String> commandLine(long pid) {
        return strings(pid, "cmdline");
    }

    /** Returns the environment that a process was started with, including proxy variables. */
    static Map<String, String> environment(ProcessHandle process) {
        return strings(process.pid(), "environ").stream()
                .map(variable -> variable.split("=", 2))
                .filter(parts -> parts.length == 2)
                .collect(
                        Collectors.toMap(
                                parts -> parts[0], parts -> parts[1], (first, second) -> first));
    }

    private static List<String> strings(long pid, String file) {
        try {
            var bytes = Files.readAllBytes(Path.of("/proc/" + pid, file));
            return Arrays.asList(new String(bytes, StandardCharsets.UTF_8).split("\0"));
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Starts containerd and returns once it is serving.
     *
     * @param environment only its proxy and CA variables are passed on. Others, such as {@code
     *     TMPDIR} or {@code NOTIFY_SOCKET}, would change how containers run
     */
    void start(EngineBinaries engineBinaries, Map<String, String> environment)
            throws IOException, InterruptedException {
        new ContainerdLogRotator(files.log()).rotate();
        Files.deleteIfExists(files.socket());
        var builder =
                new ProcessBuilder(
                                Enclosure.onHostNetwork(
                                        Rootless.onClusterNetwork(
                                                List.of(
                                                        "setsid",
                                                        engineBinaries.containerd().toString(),
                                                        "--config",
                                                        files.config().toString()))))
                        .directory(files.directory().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(files.log().toFile()))
                        .redirectInput(Path.of("/dev/null").toFile());
        builder.environment().clear();
        builder.environment().putAll(RegistryEnvironment.of(environment).values());
        builder.environment().put("PATH", engineBinaries.searchPath());
        ProcessDefaults.apply();
        awaitService(ProcessDefaults.start(builder));
    }

    private void awaitService(Process process) throws IOException, InterruptedException {
        var deadline = Deadline.in(START_TIMEOUT);
        while (!isListening()) {
            if (!process.isAlive() || !deadline.pause(POLL_INTERVAL)) {
                process.destroyForcibly();
                throw EngineSetupErrors.unavailable("containerd does not start: " + lastLogLine());
            }
        }
    }

    boolean isListening() {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return channel.connect(UnixDomainSocketAddress.of(files.socket()));
        } catch (IOException e) {
            return false;
        }
    }

    private String lastLogLine() throws IOException {
        var lines = Files.readAllLines(files.log());
        return lines.isEmpty() ? "its log is empty" : lines.getLast();
    }

    /** Stops containerd; containers keep running. Idempotent. */
    void stop() {
        find().ifPresent(process -> {
            process.destroy();
            if (!awaitExit(process)) {
                process.destroyForcibly();
                awaitExit(process);
            }
        });
    }

    /** Kills each shim together with its descendants, because containers outlive a killed shim. */
    void killContainers() {
        var processes =
                shims().stream()
                        .flatMap(shim -> Stream.concat(shim.descendants(), Stream.of(shim)))
                        .toList();
        processes.forEach(ProcessHandle::destroyForcibly);
        processes.forEach(ContainerdProcess::awaitExit);
    }

    static boolean awaitExit(ProcessHandle process) {
        try {
            process.onExit().get(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new UncheckedIOException(new IOException(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
