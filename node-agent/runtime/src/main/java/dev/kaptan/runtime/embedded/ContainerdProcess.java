package dev.kaptan.runtime.embedded;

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

/**
 * The containerd of an engine. It has a session of its own and outlives the process that started
 * it, since the output of containers passes through it.
 */
final class ContainerdProcess {

    private static final Duration LONGEST_START = Duration.ofSeconds(60);
    private static final Duration LONGEST_STOP = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final EngineDirectoryLayout files;

    ContainerdProcess(EngineDirectoryLayout files) {
        this.files = files;
    }

    /** Found by its command line: no file has to say which process it is. */
    Optional<ProcessHandle> find() {
        return having("--config", files.config().toString()).stream().findFirst();
    }

    /** The processes with this option in their command line. */
    static List<ProcessHandle> having(String option, String value) {
        var words = List.of(option, value);
        return ProcessHandle.allProcesses()
                .filter(process ->
                        Collections.indexOfSubList(commandLine(process.pid()), words) > 0)
                .toList();
    }

    /** Of all embedded engines that run on this machine. */
    static List<Path> directories() {
        return ProcessHandle.allProcesses()
                .flatMap(process -> commandLine(process.pid()).stream())
                .filter(argument ->
                        argument.startsWith("/") && argument.endsWith("/" + EngineDirectoryLayout.CONFIG))
                .map(argument -> Path.of(argument).resolveSibling(""))
                .toList();
    }

    private static List<String> commandLine(long pid) {
        return strings(pid, "cmdline");
    }

    /** What a process was started with, such as the proxy variables. */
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

    /** Returns when it serves. */
    void start(EngineBinaries programs, Map<String, String> environment)
            throws IOException, InterruptedException {
        new ContainerdLogRotator(files.log()).rotate();
        Files.deleteIfExists(files.socket());
        var builder =
                new ProcessBuilder(
                                "setsid",
                                programs.containerd().toString(),
                                "--config",
                                files.config().toString())
                        .directory(files.directory().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(files.log().toFile()))
                        .redirectInput(Path.of("/dev/null").toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().put("PATH", programs.searchPath());
        awaitService(builder.start());
    }

    private void awaitService(Process process) throws IOException, InterruptedException {
        var deadline = System.nanoTime() + LONGEST_START.toNanos();
        while (!answers()) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                process.destroyForcibly();
                throw EngineSetupErrors.unavailable("containerd does not start: " + lastWords());
            }
            Thread.sleep(PAUSE);
        }
    }

    boolean answers() {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return channel.connect(UnixDomainSocketAddress.of(files.socket()));
        } catch (IOException e) {
            return false;
        }
    }

    private String lastWords() throws IOException {
        var lines = Files.readAllLines(files.log());
        return lines.isEmpty() ? "it says nothing" : lines.getLast();
    }

    /** Containers keep running. Idempotent. */
    void stop() {
        find().ifPresent(process -> {
            process.destroy();
            if (!ended(process)) {
                process.destroyForcibly();
                ended(process);
            }
        });
    }

    static boolean ended(ProcessHandle process) {
        try {
            process.onExit().get(LONGEST_STOP.toMillis(), TimeUnit.MILLISECONDS);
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
