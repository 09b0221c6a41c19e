package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.TargetTable.Target.atMost;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.LocalCommandRunner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares the idle memory of two checkouts' Compose clusters. It replaces the images that the
 * Compose files name.
 */
@Command(name = "compose", description = "The idle memory of two checkouts' Compose clusters")
public final class ComposeMemoryBenchmark implements Benchmark {

    /** The proportional set size divides shared pages among their processes. */
    private static final String PSS = "grep -hs ^Pss: /proc/[0-9]*/smaps_rollup || true";

    @Option(names = "--no-build", description = "Use existing images, which need different names")
    private boolean prebuilt;

    @Option(names = "--baseline", required = true, description = "The other checkout")
    private Path baseline = Path.of("");

    @Option(names = "--rounds")
    private int rounds = 1;

    @Option(names = "--idle-seconds", description = "The wait before the memory is read")
    private int idleSeconds = 120;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var checkouts = List.of(Path.of(""), baseline);
        var results =
                AlternatingRounds.of(
                        "compose", 0, rounds, (server, _) -> measure(checkouts.get(server)));
        var table = new TargetTable("Baseline");
        table.add("Idle memory (PSS), MB", results, ComposeMemoryBenchmark::sum, 0, atMost(1.05));
        return table.report();
    }

    private static double sum(Map<String, Long> megabytes) {
        return megabytes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the megabytes of each service. */
    private Map<String, Long> measure(Path checkout) throws IOException, InterruptedException {
        try {
            compose(checkout, "up", prebuilt ? "--no-build" : "--build", "--detach", "--wait");
            Thread.sleep(Duration.ofSeconds(idleSeconds));
            var megabytes = new TreeMap<String, Long>();
            for (var line : compose(checkout, "ps", "--format={{.Service}} {{.ID}}")) {
                var fields = line.split(" ", 2);
                megabytes.put(fields[0], megabytesOf(fields[1]));
            }
            return megabytes;
        } finally {
            compose(checkout, "down", "--volumes");
        }
    }

    private static long megabytesOf(String container) throws IOException, InterruptedException {
        var kibibytes =
                LocalCommandRunner.run("docker", "exec", container, "sh", "-c", PSS)
                        .lines()
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .sum();
        return kibibytes * 1024 / 1_000_000;
    }

    private static List<String> compose(Path checkout, String... arguments)
            throws IOException, InterruptedException {
        var file = checkout.resolve("docker-compose.yml").toString();
        var command =
                new ArrayList<>(List.of("docker", "compose", "-p", "kaptan-benchmark", "-f", file));
        command.addAll(List.of(arguments));
        return LocalCommandRunner.run(command).lines().toList();
    }
}
