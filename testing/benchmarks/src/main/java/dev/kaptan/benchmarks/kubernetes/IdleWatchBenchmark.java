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

/** What idle watches cost: memory of the server, and gets per second of everybody else. */
public final class IdleWatchBenchmark implements Benchmark {

    @Override
    public String name() {
        return "watches";
    }

    @Override
    public String summary() {
        return "gets/s and memory without and beside idle watches and bodies that never end:"
                + " --pid=PID (of the server) --kubeconfig=FILE --watches=10000 --bodies=0"
                + " --clients=4 --rounds=5 --seconds=3";
    }

    /** What was measured either without watches or beside them. */
    private record PhaseResult(
            String name, MeasurementSample rates, MeasurementSample cpuMicros, long aliveBytes, long resident) {
        void addTo(BenchmarkReport report) {
            report.row(
                    name, rates.summary(0), cpuMicros.summary(0), aliveBytes / 1_000_000, resident);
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
                        "server's CPU, us a get",
                        "heap alive, MB",
                        "resident, MB");
        try (RawApiClient api = RawApiClient.open(arguments);
                var workspace = BenchmarkNamespace.create(api, "benchmark-watches")) {
            var body = ApiThroughputBenchmark.configMap("read", "0");
            api.ignoringRepetition(() -> api.post(workspace.core("configmaps"), body));
            String path = workspace.core("configmaps/read");
            measure("warm-up", process, api, path, arguments);
            PhaseResult before = measure("none", process, api, path, arguments);
            PhaseResult beside;
            try (var open =
                    IdleWatches.open(
                            api.client().getConfiguration(),
                            workspace.core("configmaps"),
                            watches,
                            bodies)) {
                beside = measure(Integer.toString(watches), process, api, path, arguments);
            }
            PhaseResult after = measure("none again", process, api, path, arguments);
            for (PhaseResult side : new PhaseResult[] {before, beside, after}) {
                side.addTo(report);
            }
            report.followedBy(ratios(watches + bodies, before, beside, after));
        }
        return report;
    }

    private static BenchmarkReport ratios(int connections, PhaseResult before, PhaseResult beside, PhaseResult after) {
        double without = (before.rates.median() + after.rates.median()) / 2;
        return BenchmarkReport.of(
                        "gets beside them, times",
                        "heap a connection, KB",
                        "resident a connection, KB")
                .row(
                        String.format(Locale.ROOT, "%.2f", beside.rates.median() / without),
                        (beside.aliveBytes - before.aliveBytes) / 1000 / connections,
                        (beside.resident - before.resident) * 1000 / connections);
    }

    private static PhaseResult measure(
            String name, ProcessUsage process, RawApiClient api, String path, BenchmarkArguments arguments)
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
                process.aliveHeapBytes(),
                process.residentMegabytes());
    }

    private static MeasurementSample sample(ArrayList<Double> values) {
        return MeasurementSample.of(values.stream().mapToDouble(Double::doubleValue).toArray());
    }
}
