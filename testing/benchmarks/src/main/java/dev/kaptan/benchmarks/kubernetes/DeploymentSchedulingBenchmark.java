package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;

/** Measures the time from applying a Deployment on simulated Nodes until every Pod is bound. */
public final class DeploymentSchedulingBenchmark implements Benchmark {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @Override
    public String name() {
        return "schedule";
    }

    @Override
    public String summary() {
        return "a Deployment over simulated Nodes until all Pods are bound:"
                + " --kubeconfig=FILE --nodes=200 --replicas=2000 --rounds=1";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments) throws InterruptedException {
        int nodes = arguments.number("nodes", 200);
        int replicas = arguments.number("replicas", 2000);
        var rounds = new RoundTimes[arguments.number("rounds", 1)];
        try (RawApiClient api = RawApiClient.open(arguments);
                var simulated = SimulatedNodes.create(api, nodes)) {
            System.err.println(nodes + " Nodes are registered");
            for (int i = 0; i < rounds.length; i++) {
                rounds[i] = measure(api, "benchmark-schedule-" + i, replicas);
                System.err.println(rounds[i]);
            }
        }
        MeasurementSample bound =
                MeasurementSample.of(
                        Arrays.stream(rounds).mapToDouble(RoundTimes::bound).toArray());
        MeasurementSample created =
                MeasurementSample.of(
                        Arrays.stream(rounds).mapToDouble(RoundTimes::created).toArray());
        String rate = String.format(Locale.ROOT, "%.0f", replicas / bound.median());
        return BenchmarkReport.of("nodes", "pods", "all created, s", "all bound, s", "pods/s")
                .row(nodes, replicas, created.summary(1), bound.summary(1), rate);
    }

    private record RoundTimes(double created, double bound) {}

    private static RoundTimes measure(RawApiClient api, String namespace, int replicas)
            throws InterruptedException {
        try (var benchmarkNamespace = BenchmarkNamespace.create(api, namespace);
                var watch = new PodConditionWaiter(api, namespace)) {
            var created = watch.counting(replicas, PodConditionWaiter.CREATED);
            var bound = watch.counting(replicas, PodConditionWaiter.BOUND);
            watch.start();
            long start = System.nanoTime();
            api.post(
                    benchmarkNamespace.apps("deployments"),
                    BenchmarkDeployments.simulated("load", replicas));
            double createdAfter = PodConditionWaiter.await(created, start, TIMEOUT, "created");
            double boundAfter = PodConditionWaiter.await(bound, start, TIMEOUT, "bound");
            BenchmarkDeployments.remove(api, benchmarkNamespace, "load");
            return new RoundTimes(createdAfter, boundAfter);
        }
    }
}
