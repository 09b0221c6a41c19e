package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.process.ProcessUsage;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Measures the memory that stored objects use in a single-process server. */
@Command(name = "objects", description = "Memory of a server with many ConfigMaps")
public final class ObjectMemoryBenchmark implements Benchmark {

    private static final int CLIENTS = 16;

    @Mixin private final KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(names = "--count")
    private int count = 28_000;

    @Option(names = "--rest", description = "Idle seconds before each measurement")
    private int rest = 60;

    @Option(names = "--bytes")
    private int bytes = 1_500;

    @Option(names = "--pid", required = true, description = "The process ID of the server")
    private long pid;

    @Override
    public BenchmarkReport run() throws Exception {
        String value = "x".repeat(bytes);
        var process = new ProcessUsage(pid);
        var report =
                BenchmarkReport.of(
                        "ConfigMaps", "resident, MB", "resident after GC, MB", "live heap, MB");
        try (RawApiClient api = kubeconfig.connect();
                var benchmarkNamespace = BenchmarkNamespace.create(api, "benchmark-objects")) {
            measure(0, rest, process, report);
            ClosedLoopLoad.times(
                    count,
                    CLIENTS,
                    (client, number) ->
                            api.post(
                                    benchmarkNamespace.core("configmaps"),
                                    "{\"metadata\":{\"name\":\"m%d\"},\"data\":{\"d\":\"%s\"}}"
                                            .formatted(number, value)));
            measure(count, rest, process, report);
        }
        return report;
    }

    private static void measure(int count, int rest, ProcessUsage process, BenchmarkReport report)
            throws IOException, InterruptedException {
        TimeUnit.SECONDS.sleep(rest);
        long resident = process.residentMegabytes();
        long alive = process.liveHeapBytes() / 1_000_000;
        TimeUnit.SECONDS.sleep(rest);
        report.row(count, resident, process.residentMegabytes(), alive);
    }
}
