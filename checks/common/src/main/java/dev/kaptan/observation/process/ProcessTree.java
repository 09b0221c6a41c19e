package dev.kaptan.observation.process;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.GuardedProcess;
import dev.kaptan.service.MonotonicClock;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process with everything that it starts. On Linux, a variable in the environment also finds the
 * processes whose parent has exited. Thread-safe.
 */
public final class ProcessTree {

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration OUTPUT_TIMEOUT = Duration.ofMillis(200);
    private static final Duration CPU_SAMPLE_INTERVAL = Duration.ofMillis(60);
    private static final Duration SCAN_INTERVAL = Duration.ofMillis(500);

    /** A tree that uses less of one CPU than one part in this many is idle. */
    private static final int BUSY_DIVISOR = 4;

    private static final InstantSource CLOCK = new MonotonicClock();

    private final GuardedProcess guarded;
    private final Process process;
    private final Thread reader;
    private final Set<ProcessHandle> members = new HashSet<>();
    private Instant scannedAt = CLOCK.instant();
    private Instant sampledAt = scannedAt;
    private long cpuNanos;
    private boolean busy = true;
    private boolean killed;

    public ProcessTree(ProcessBuilder command, OutputTail output) throws IOException {
        guarded = GuardedProcess.start(command.redirectErrorStream(true));
        process = guarded.process();
        process.getOutputStream().close();
        members.add(process.toHandle());
        reader =
                Thread.ofPlatform()
                        .daemon()
                        .name("kaptan-process-output")
                        .start(() -> output.consume(process.getInputStream()));
    }

    /** Completes with the exit code of the first process, after its last output. */
    public CompletableFuture<Integer> onExit() {
        return process.onExit()
                .thenApply(exited -> {
                    try {
                        reader.join(OUTPUT_TIMEOUT);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    return exited.exitValue();
                });
    }

    /**
     * Returns whether the processes have used a fair part of a CPU since the previous sample.
     * Waiting for one counts too, so that a busy host does not make them look idle.
     */
    public synchronized boolean isBusy() {
        var now = CLOCK.instant();
        if (now.isAfter(scannedAt.plus(SCAN_INTERVAL))) {
            process.descendants().forEach(members::add);
            members.removeIf(each -> !each.isAlive());
            scannedAt = now;
        }
        if (now.isAfter(sampledAt.plus(CPU_SAMPLE_INTERVAL))) {
            long used =
                    members.stream()
                            .mapToLong(each ->
                                    each.info().totalCpuDuration().orElse(Duration.ZERO).toNanos()
                                            + runQueueNanos(each))
                            .sum();
            busy = (used - cpuNanos) * BUSY_DIVISOR > Duration.between(sampledAt, now).toNanos();
            cpuNanos = used;
            sampledAt = now;
        }
        return busy;
    }

    /**
     * Returns how long the threads have waited for a CPU, or 0 without Linux's {@code schedstat}.
     */
    private static long runQueueNanos(ProcessHandle member) {
        var threads = new File("/proc/" + member.pid() + "/task").list();
        long nanos = 0;
        for (var thread : threads == null ? new String[0] : threads) {
            var fields = procFile(member, "task/" + thread + "/schedstat").split(" ", -1);
            nanos += fields.length == 3 ? Long.parseLong(fields[1]) : 0;
        }
        return nanos;
    }

    public long pid() {
        return process.pid();
    }

    /**
     * Returns the TCP ports on which anything listens in the network namespace of the first
     * process.
     */
    public Set<Integer> portsInNamespace() {
        return portsInNamespaceOf(process.toHandle());
    }

    public static Set<Integer> portsInNamespaceOf(ProcessHandle any) {
        return listeners(any).map(Listener::port).collect(Collectors.toSet());
    }

    /**
     * Returns the TCP ports on which the processes listen, or null without Linux's {@code /proc}.
     */
    public synchronized @Nullable Set<Integer> ports() {
        if (!new File("/proc/self/net/tcp").exists()) {
            return null;
        }
        var sockets =
                Stream.concat(members.stream(), process.descendants())
                        .flatMap(ProcessTree::openFiles)
                        .collect(Collectors.toSet());
        return listeners(process.toHandle())
                .filter(each -> sockets.contains("socket:[" + each.inode + "]"))
                .map(Listener::port)
                .collect(Collectors.toSet());
    }

    private record Listener(int port, String inode) {}

    /**
     * @see <a href="https://docs.kernel.org/networking/proc_net_tcp.html">The columns</a>
     */
    private static Stream<Listener> listeners(ProcessHandle any) {
        return Stream.of("net/tcp", "net/tcp6")
                .flatMap(file -> procFile(any, file).lines())
                .filter(line -> line.contains(":0000 0A "))
                .map(line -> line.strip().split(" +", -1))
                .map(columns ->
                        new Listener(
                                Integer.parseInt(
                                        columns[1].substring(columns[1].indexOf(':') + 1), 16),
                                columns[9]));
    }

    private static Stream<String> openFiles(ProcessHandle member) {
        var descriptors = new File("/proc/" + member.pid() + "/fd").listFiles();
        return Stream.of(descriptors == null ? new File[0] : descriptors)
                .map(each -> {
                    try {
                        return Files.readSymbolicLink(each.toPath()).toString();
                    } catch (IOException closed) {
                        return "";
                    }
                });
    }

    /** Sends SIGKILL to all processes, until none is left. */
    public synchronized void kill() {
        if (killed) {
            return;
        }
        killed = true;
        process.descendants().forEach(members::add);
        members.forEach(ProcessHandle::destroyForcibly);
        var deadline = Deadline.in(KILL_TIMEOUT);
        while (!deadline.isExpired()) {
            ProcessHandle.allProcesses().filter(this::isMarked).forEach(members::add);
            members.removeIf(each -> !isRunning(each));
            if (members.isEmpty()) {
                break;
            }
            members.forEach(ProcessHandle::destroyForcibly);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
        guarded.close();
    }

    private boolean isMarked(ProcessHandle other) {
        return procFile(other, "environ").contains(guarded.marker());
    }

    /** An orphan stays a zombie in a container without an init. Its ports are free by then. */
    private static boolean isRunning(ProcessHandle member) {
        var status = procFile(member, "status");
        return member.isAlive()
                && !(status.contains("State:\tZ") && status.contains("Threads:\t1\n"));
    }

    private static String procFile(ProcessHandle process, String name) {
        try {
            return Files.readString(
                    Path.of("/proc", Long.toString(process.pid()), name),
                    StandardCharsets.ISO_8859_1);
        } catch (IOException goneOrForeign) {
            return "";
        }
    }
}
