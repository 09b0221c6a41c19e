package dev.kaptan.agent.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the host's total memory from the kernel, without waiting for the container runtime. */
public final class HostMemory {
    private static final Path MEMINFO = Path.of("/proc/meminfo");

    private HostMemory() {}

    /**
     * Returns the total memory in bytes, or the JVM's maximum heap if the kernel does not report
     * it.
     */
    public static long bytes() {
        try (var lines = Files.lines(MEMINFO)) {
            return lines.filter(line -> line.startsWith("MemTotal:"))
                    .map(line -> line.replaceAll("\\D", ""))
                    .mapToLong(kib -> Long.parseLong(kib) * 1024)
                    .findFirst()
                    .orElseGet(() -> Runtime.getRuntime().maxMemory());
        } catch (IOException e) {
            return Runtime.getRuntime().maxMemory();
        }
    }
}
