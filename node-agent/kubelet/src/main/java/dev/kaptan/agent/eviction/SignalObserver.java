package dev.kaptan.agent.eviction;

import dev.kaptan.linux.FileSystemUsage;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Reads the host's available memory, disk space, inodes and PIDs for the eviction signals. */
public final class SignalObserver {
    private final Path procDir;
    private final Path dataDir;
    private final Supplier<@Nullable Path> images;
    private final Supplier<@Nullable Long> podMemory;
    private volatile @Nullable Path imageDirectory;

    /**
     * @param procDir the path of {@code /proc}
     * @param images supplies the engine's image directory, or null if it is unknown or not on this
     *     host
     * @param podMemory supplies the bytes that the Pods together may still use, or null if they
     *     have no limit
     */
    public SignalObserver(
            Path procDir,
            Path dataDir,
            Supplier<@Nullable Path> images,
            Supplier<@Nullable Long> podMemory) {
        this.podMemory = podMemory;
        this.procDir = procDir;
        this.dataDir = dataDir;
        this.images = images;
    }

    /**
     * Returns the current value of each eviction signal, omitting those that cannot be read.
     *
     * @throws dev.kaptan.runtime.ContainerRuntimeException if the runtime must be queried and does
     *     not respond
     */
    Map<EvictionSignal, SignalObservation> observe() {
        var observations = new EnumMap<EvictionSignal, SignalObservation>(EvictionSignal.class);
        var ofMemory = memory();
        if (ofMemory != null) {
            observations.put(EvictionSignal.MEMORY, ofMemory);
        }
        var ofProcesses = processes();
        if (ofProcesses != null) {
            observations.put(EvictionSignal.PIDS, ofProcesses);
        }
        observations.put(EvictionSignal.NODE_DISK, disk(dataDir));
        observations.put(EvictionSignal.IMAGE_DISK, imageFs());
        observations.put(EvictionSignal.NODE_INODES, inodes(dataDir));
        observations.put(EvictionSignal.IMAGE_INODES, inodes(images()));
        observations
                .values()
                .removeIf(observation ->
                        observation.capacity() == 0); // the system reports 0 for unknown
        return observations;
    }

    /**
     * Observes the image file system. If its location is unknown, uses the agent's data directory.
     */
    SignalObservation imageFs() {
        return disk(images());
    }

    private Path images() {
        var known = imageDirectory;
        if (known == null) {
            var found = images.get();
            known = found == null ? dataDir : found;
            imageDirectory = known;
        }
        return known;
    }

    static SignalObservation disk(Path directory) {
        var file = directory.toFile();
        return new SignalObservation(file.getUsableSpace(), file.getTotalSpace());
    }

    /**
     * Observes the free inodes. The capacity is zero if unknown, or if the file system allocates
     * inodes on demand.
     */
    private static SignalObservation inodes(Path directory) {
        try {
            var usage = FileSystemUsage.of(directory);
            return new SignalObservation(usage.inodesFree(), usage.inodes());
        } catch (IOException unknown) {
            return new SignalObservation(0, 0);
        }
    }

    /**
     * Observes the available PIDs: the lower of {@code pid_max} and {@code threads-max}, minus all
     * threads.
     */
    private @Nullable SignalObservation processes() {
        try {
            long most = maxProcesses(procDir);
            var load = Files.readString(procDir.resolve("loadavg")).split("[ /]");
            return new SignalObservation(most - Long.parseLong(load[4]), most);
        } catch (IOException notLinux) {
            return null;
        }
    }

    /** Returns how many processes and threads the kernel allows. */
    public static long maxProcesses(Path procDir) throws IOException {
        return Math.min(
                number(procDir, "sys/kernel/pid_max"), number(procDir, "sys/kernel/threads-max"));
    }

    /** {@code Files.readString} would read one digit: a sysctl must be read in a single call. */
    private static long number(Path procDir, String file) throws IOException {
        return Long.parseLong(Files.readAllLines(procDir.resolve(file)).getFirst().strip());
    }

    private @Nullable SignalObservation memory() {
        try {
            var lines = Files.readAllLines(procDir.resolve("meminfo"));
            long available = kib(lines, "MemAvailable:");
            long forPods = Objects.requireNonNullElse(podMemory.get(), Long.MAX_VALUE);
            return available < 0
                    ? null
                    : new SignalObservation(
                            Math.min(available * 1024, forPods), kib(lines, "MemTotal:") * 1024);
        } catch (IOException notLinux) {
            return null;
        }
    }

    private static long kib(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElse(-1);
    }
}
