package dev.kaptan.agent.eviction;

import dev.kaptan.runtime.host.FileSystemUsage;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Reads how much the machine has left of what Pods share. */
public final class SignalObserver {
    private final Path kernel;
    private final Path dataDir;
    private final Supplier<@Nullable Path> images;
    private volatile @Nullable Path imageDirectory;

    /**
     * @param kernel {@code /proc}
     * @param images where the engine keeps them; null if that is not on this host, or not known
     */
    public SignalObserver(Path kernel, Path dataDir, Supplier<@Nullable Path> images) {
        this.kernel = kernel;
        this.dataDir = dataDir;
        this.images = images;
    }

    /**
     * What cannot be read is left out.
     * @throws dev.kaptan.runtime.ContainerRuntimeException if the engine must be asked and does not answer
     */
    Map<EvictionSignal, SignalObservation> look() {
        var rooms = new EnumMap<EvictionSignal, SignalObservation>(EvictionSignal.class);
        var ofMemory = memory();
        if (ofMemory != null) {
            rooms.put(EvictionSignal.MEMORY, ofMemory);
        }
        var ofProcesses = processes();
        if (ofProcesses != null) {
            rooms.put(EvictionSignal.PIDS, ofProcesses);
        }
        rooms.put(EvictionSignal.NODE_DISK, disk(dataDir));
        rooms.put(EvictionSignal.IMAGE_DISK, ofImages());
        rooms.put(EvictionSignal.NODE_INODES, inodes(dataDir));
        rooms.put(EvictionSignal.IMAGE_INODES, inodes(images()));
        rooms.values().removeIf(room -> room.capacity() == 0); // which the system says for unknown
        return rooms;
    }

    /** Where images lie; with the agent's data if nobody knows better. */
    SignalObservation ofImages() {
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

    /** Some file systems make as many as are needed, and say that they have none. */
    private static SignalObservation inodes(Path directory) {
        try {
            var usage = FileSystemUsage.of(directory);
            return new SignalObservation(usage.inodesFree(), usage.inodes());
        } catch (IOException unknown) {
            return new SignalObservation(0, 0);
        }
    }

    /** Threads take ids as processes do: the kernel bounds both. */
    private @Nullable SignalObservation processes() {
        try {
            long most = Math.min(number("sys/kernel/pid_max"), number("sys/kernel/threads-max"));
            var load = Files.readString(kernel.resolve("loadavg")).split("[ /]");
            return new SignalObservation(most - Long.parseLong(load[4]), most);
        } catch (IOException notLinux) {
            return null;
        }
    }

    private long number(String file) throws IOException {
        return Long.parseLong(Files.readString(kernel.resolve(file)).strip());
    }

    private @Nullable SignalObservation memory() {
        try {
            var lines = Files.readAllLines(kernel.resolve("meminfo"));
            long available = kib(lines, "MemAvailable:");
            return available < 0
                    ? null
                    : new SignalObservation(available * 1024, kib(lines, "MemTotal:") * 1024);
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
