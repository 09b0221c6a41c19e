package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Locale;

/** Measures the cost of idle watches in server memory and in other clients' GET throughput. */
public final class IdleWatchBenchmark implements Benchmark {

    @Override
    public String name() {
        return "watches";
    }

    @Override
    public String summary() {
        return "gets/s and memory with and without idle watches and unfinished request bodies:"
                + " --pid=PID (of the server) --kubeconfig=FILE --watches=10000 --bodies=0"
                + " --clients=4 --rounds=5 --seconds=3";
    }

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
    public BenchmarkReport run(BenchmarkArguments arguments) throws Exception {
        int watches = arguments.number("watches", 10_000);
        int bodies = arguments.number("bodies", 0);
        var process = new ProcessUsage(Long.parseLong(arguments.required("pid")));
        var report =
                BenchmarkReport.of(
                        "idle watches",
                        "gets per second",
                        "server CPU, us per get",
                        "live heap, MB",
                        "resident, MB");
        try (RawApiClient api = RawApiClient.open(arguments);
                var benchmarkNamespace = BenchmarkNamespace.create(api, "benchmark-watches")) {
            var body = ApiThroughputBenchmark.configMap("read", "0");
            api.ignoringNotFoundOrConflict(
                    () -> api.post(benchmarkNamespace.core("configmaps"), body));
            String path = benchmarkNamespace.core("configmaps/read");
            measure("warm-up", process, api, path, arguments);
            PhaseResult before = measure("none", process, api, path, arguments);
            PhaseResult beside;
            try (var open =
                    IdleWatches.open(
                            api.client().getConfiguration(),
                            benchmarkNamespace.core("configmaps"),
                            watches,
                            bodies)) {
                beside = measure(Integer.toString(watches), process, api, path, arguments);
            }
            PhaseResult after = measure("none again", process, api, path, arguments);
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

    private static PhaseResult measure(
            String name,
            ProcessUsage process,
            RawApiClient api,
            String path,
            BenchmarkArguments arguments)
            throws InterruptedException, IOException {
        var time = Duration.ofSeconds(arguments.number("seconds", 3));
        int clients = arguments.number("clients", 4);
        var rates = new ArrayList<Double>();
        var cpu = new ArrayList<Double>();
        for (int i = 0; i < arguments.number("rounds", 5); i++) {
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
                process.liveHeapBytes(),
                process.residentMegabytes());
    }

    private static MeasurementSample sample(ArrayList<Double> values) {
        return MeasurementSample.of(values.stream().mapToDouble(Double::doubleValue).toArray());
    }
}
