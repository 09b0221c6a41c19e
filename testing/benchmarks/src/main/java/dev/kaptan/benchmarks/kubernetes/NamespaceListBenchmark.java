package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures listing one small namespace while the number of Pods in another grows. The latency
 * should stay constant.
 */
@Command(name = "list", description = "List of one namespace as the number of Pods elsewhere grows")
public final class NamespaceListBenchmark implements Benchmark {

    private static final int CREATORS = 16;
    private static final String ELSEWHERE = "benchmark-list-elsewhere";

    @Mixin private final KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(names = "--size")
    private int size = 50;

    @Option(names = "--totals", split = ",")
    private List<Integer> totals = List.of(50, 2000, 10000);

    @Option(names = "--seconds")
    private int seconds = 5;

    @Override
    public BenchmarkReport run() throws InterruptedException {
        var time = Duration.ofSeconds(seconds);
        var report = BenchmarkReport.of("listed", "total pods", "lists/s", "p50 / p99, ms");
        try (RawApiClient api = kubeconfig.connect();
                var small = BenchmarkNamespace.create(api, "benchmark-list");
                var large = BenchmarkNamespace.create(api, ELSEWHERE)) {
            create(api, small, 0, size);
            ClosedLoopLoad.during(time, 1, (client, number) -> api.get(small.core("pods")));
            int there = size;
            for (int total : totals) {
                create(api, large, there - size, total - size);
                there = Math.max(there, total);
                var result =
                        ClosedLoopLoad.during(
                                time, 1, (client, number) -> api.get(small.core("pods")));
                report.row(size, there, result.rate(), result.latency());
                System.err.println(there + " pods: " + result);
            }
            for (var benchmarkNamespace : new ArrayList<>(List.of(small, large))) {
                api.delete(benchmarkNamespace.core("pods") + "?gracePeriodSeconds=0");
            }
        }
        return report;
    }

    private static void create(
            RawApiClient api, BenchmarkNamespace benchmarkNamespace, int from, int to)
            throws InterruptedException {
        if (to > from) {
            ClosedLoopLoad.times(
                    to - from,
                    CREATORS,
                    (client, number) ->
                            api.post(benchmarkNamespace.core("pods"), pod("p-" + (from + number))));
        }
    }

    /** Returns a Pod that no scheduler picks up. */
    private static String pod(String name) {
        return String.format(
                Locale.ROOT,
                """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s","labels":{"app":"load"}},\
                "spec":{"schedulerName":"nobody","terminationGracePeriodSeconds":0,\
                "containers":[{"name":"c","image":"busybox:1.36","env":[{"name":"A","value":"1"}],\
                "resources":{"requests":{"cpu":"100m","memory":"100Mi"}}}]}}\
                """,
                name);
    }
}
