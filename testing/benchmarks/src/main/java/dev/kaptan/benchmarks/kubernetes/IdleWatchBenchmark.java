package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.ProcessUsage;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Locale;

/** Measures how idle watches affect the server's memory and other clients' GET throughput. */
@Command(
        name = "watches",
        description =
                "Gets/s and memory with and without idle watches and unfinished request bodies")
public final class IdleWatchBenchmark implements Benchmark {

    @Mixin private final KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(names = "--watches")
    private int watches = 10_000;

    @Option(names = "--bodies", description = "Unfinished request bodies")
    private int bodies = 0;

    @Option(names = "--clients")
    private int clients = 4;

    @Option(names = "--pid", required = true, description = "The process ID of the server")
    private long pid;

    @Option(names = "--seconds")
    private int seconds = 3;

    @Option(names = "--rounds")
    private int rounds = 5;

    /** The measurements of one phase, with or without watches. */
    private record PhaseResult(
            String name,
            MeasurementSample rates,
            MeasurementSample cpuMicros,
            long liveHeapBytes,
            long resident) {
        void addTo(BenchmarkReport report) {
            report.row(
                    name,
                    rates.summary(0),
                    cpuMicros.summary(0),
                    liveHeapBytes / 1_000_000,
                    resident);
        }
    }

    @Override
    public BenchmarkReport run() throws Exception {
        var process = new ProcessUsage(pid);
        var report =
                BenchmarkReport.of(
                        "idle watches",
                        "gets per second",
                        "server CPU, us per get",
                        "live heap, MB",
                        "resident, MB");
        try (RawApiClient api = kubeconfig.connect();
                var benchmarkNamespace = BenchmarkNamespace.create(api, "benchmark-watches")) {
            var body =
"""
{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"read"}}\
""";
            api.ignoringNotFoundOrConflict(
                    () -> api.post(benchmarkNamespace.core("configmaps"), body));
            String path = benchmarkNamespace.core("configmaps/read");
            measure("warm-up", process, api, path);
            PhaseResult before = measure("none", process, api, path);
            PhaseResult beside;
            try (var open =
                    IdleWatches.open(
                            api.client().getConfiguration(),
                            benchmarkNamespace.core("configmaps"),
                            watches,
                            bodies)) {
                beside = measure(Integer.toString(watches), process, api, path);
            }
            PhaseResult after = measure("none again", process, api, path);
            for (PhaseResult phaseResult : new PhaseResult[] {before, beside, after}) {
                phaseResult.addTo(report);
            }
            report.addTable(ratios(watches + bodies, before, beside, after));
        }
        return report;
    }

    private static BenchmarkReport ratios(
            int connections, PhaseResult before, PhaseResult beside, PhaseResult after) {
        double without = (before.rates.median() + after.rates.median()) / 2;
        return BenchmarkReport.of(
                        "get rate with watches, ratio",
                        "heap per connection, KB",
                        "resident per connection, KB")
                .row(
                        String.format(Locale.ROOT, "%.2f", beside.rates.median() / without),
                        (beside.liveHeapBytes - before.liveHeapBytes) / 1000 / connections,
                        (beside.resident - before.resident) * 1000 / connections);
    }

    private PhaseResult measure(String name, ProcessUsage process, RawApiClient api, String path)
            throws InterruptedException, IOException {
        var time = Duration.ofSeconds(seconds);
        var rates = new ArrayList<Double>();
        var cpu = new ArrayList<Double>();
        for (int i = 0; i < rounds; i++) {
            double before = process.cpuSeconds();
            var result = ClosedLoopLoad.during(time, clients, (client, number) -> api.get(path));
            double gets = result.perSecond() * time.toSeconds();
            rates.add(result.perSecond());
            cpu.add((process.cpuSeconds() - before) * 1e6 / gets);
            System.err.println(name + " " + result);
        }
        return new PhaseResult(
                name,
                sample(rates),
                sample(cpu),
                process.liveHeap().bytes(),
                process.residentMegabytes());
    }

    private static MeasurementSample sample(ArrayList<Double> values) {
        return MeasurementSample.of(values.stream().mapToDouble(Double::doubleValue).toArray());
    }
}
