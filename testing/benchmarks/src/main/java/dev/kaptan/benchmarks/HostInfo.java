package dev.kaptan.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Describes the host on which a benchmark ran. */
final class HostInfo {

    private HostInfo() {}

    static String description() {
        return "%d x %s, %s of memory, Linux %s, JDK %s, load average %s"
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        field("/proc/cpuinfo", "model name"),
                        gibibytes(field("/proc/meminfo", "MemTotal")),
                        System.getProperty("os.version"),
                        Runtime.version(),
                        loadAverages());
    }

    /** Returns the 1, 5 and 15 minute load averages (proc(5)). */
    private static String loadAverages() {
        try {
            String[] args = Files.readString(Path.of("/proc/loadavg")).split(" ", -1);
            return args[0] + " " + args[1] + " " + args[2];
        } catch (IOException notLinux) {
            return "?";
        }
    }

    private static String gibibytes(String kibibytes) {
        String digits = kibibytes.replaceAll("\\D", "");
        return digits.isEmpty() ? "?" : Math.round(Long.parseLong(digits) / 1048576.0) + " GiB";
    }

    private static String field(String file, String name) {
        try (var lines = Files.lines(Path.of(file))) {
            return lines.filter(line -> line.startsWith(name))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse("?");
        } catch (IOException notLinux) {
            return "?";
        }
    }
}
