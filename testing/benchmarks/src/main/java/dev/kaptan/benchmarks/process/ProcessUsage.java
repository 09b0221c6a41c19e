package dev.kaptan.benchmarks.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the CPU and memory usage of a local process (proc(5)). */
public record ProcessUsage(long pid) {

    /**
     * The kernel reports CPU time in hundredths of a second on all current Linux systems (USER_HZ).
     */
    private static final double TICKS_PER_SECOND = 100;

    public ProcessUsage {
        if (!Files.isReadable(Path.of("/proc", Long.toString(pid), "stat"))) {
            throw new IllegalArgumentException("there is no process " + pid + " here");
        }
    }

    /** Returns the user and system CPU time that the process has used so far. */
    public double cpuSeconds() {
        String[] fields = statAfterName();
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    }

    public boolean isJvm() {
        return read("comm").strip().equals("java");
    }

    public ProcessUsage parent() {
        return new ProcessUsage(Long.parseLong(statAfterName()[1]));
    }

    private String[] statAfterName() {
        String stat = read("stat");
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    }

    /** Returns the current resident set size in megabytes (10^6 bytes). */
    public long residentMegabytes() {
        return megabytes("VmRSS");
    }

    /** Returns the peak resident set size. */
    public long peakResidentMegabytes() {
        return megabytes("VmHWM");
    }

    /** Makes the present resident set size the peak. */
    public void resetPeak() {
        try {
            Files.writeString(Path.of("/proc", Long.toString(pid), "clear_refs"), "5");
        } catch (IOException ended) {
            throw new UncheckedIOException(ended);
        }
    }

    /** The reachable objects of a JVM. */
    public record LiveHeap(long objects, long bytes) {}

    /** Returns a JVM's live heap, using a class histogram, which triggers a full GC. */
    public LiveHeap liveHeap() throws IOException, InterruptedException {
        var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String histogram = LocalCommandRunner.run(jcmd, Long.toString(pid), "GC.class_histogram");

        String[] total = histogram.substring(histogram.lastIndexOf("Total")).strip().split("\\s+");
        return new LiveHeap(Long.parseLong(total[1]), Long.parseLong(total[2]));
    }

    private long megabytes(String field) {
        return read("status")
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1_000_000)
                .findFirst()
                .orElse(0);
    }

    private String read(String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), file));
        } catch (IOException ended) {
            throw new UncheckedIOException(ended);
        }
    }
}
