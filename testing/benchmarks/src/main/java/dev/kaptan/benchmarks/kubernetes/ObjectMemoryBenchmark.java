package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Measures the memory that stored objects use in a single-process server. */
public final class ObjectMemoryBenchmark implements Benchmark {

    private static final int CLIENTS = 16;

    @Override
    public String name() {
        return "objects";
    }

    @Override
    public String summary() {
        return "memory of a server with many ConfigMaps: --pid=PID (of the server)"
                + " --kubeconfig=FILE --count=28000 --bytes=1500 --rest=60 (seconds)";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments) throws Exception {
        int count = arguments.number("count", 28_000);
        String value = "x".repeat(arguments.number("bytes", 1_500));
        int rest = arguments.number("rest", 60);
        var process = new ProcessUsage(Long.parseLong(arguments.required("pid")));
        var report =
                BenchmarkReport.of(
                        "ConfigMaps", "resident, MB", "resident after GC, MB", "live heap, MB");
        try (RawApiClient api = RawApiClient.open(arguments);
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
