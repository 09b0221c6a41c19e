package dev.kaptan.benchmarks.testing;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.junit.ClusterConnection;
import dev.kaptan.junit.Exploration;
import dev.kaptan.junit.Kaptan;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;

import org.junit.jupiter.api.DynamicTest;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** Compares an exploration with a plain run of its test, in a warm JVM. */
@Command(
        name = "explore",
        description = "An exploration of an operator with ten writes, in plain runs of its test")
public final class ExplorationBenchmark implements Benchmark {

    private static final int WRITES = 10;
    private static final int PLAIN_RUNS = 10;
    private static final int CONCURRENT_RUNS = 4;

    @Option(names = "--rounds")
    private int rounds = 3;

    private record Round(double plainSeconds, double sequentialSeconds, double concurrentSeconds) {}

    @Override
    public BenchmarkReport run() throws Exception {
        var warmUp = round();
        var all = new ArrayList<Round>();
        for (int i = 0; i < rounds; i++) {
            all.add(round());
        }
        return BenchmarkReport.of("runs at a time", "plain run, s", "exploration, s", "plain runs")
                .row(row(1, all, Round::sequentialSeconds))
                .row(row(CONCURRENT_RUNS, all, Round::concurrentSeconds));
    }

    private static Object[] row(int threads, List<Round> all, ToDoubleFunction<Round> seconds) {
        return new Object[] {
            threads,
            MeasurementSample.of(all, Round::plainSeconds).summary(3),
            MeasurementSample.of(all, seconds).summary(1),
            MeasurementSample.of(all, each -> seconds.applyAsDouble(each) / each.plainSeconds())
                    .summary(0)
        };
    }

    private static Round round() throws Exception {
        long start = System.nanoTime();
        for (int i = 0; i < PLAIN_RUNS; i++) {
            try (var cluster = Kaptan.start();
                    var operator = startOperator(cluster.connect("operator"))) {
                test(cluster);
            }
        }
        return new Round(
                (System.nanoTime() - start) / 1e9 / PLAIN_RUNS,
                explore(1),
                explore(CONCURRENT_RUNS));
    }

    /** Executes the runs as JUnit does, on the given number of threads, and returns the seconds. */
    private static double explore(int threads) throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        try (var pool = Executors.newFixedThreadPool(threads)) {
            var runs =
                    Exploration.of(ExplorationBenchmark::startOperator)
                            .tests(ExplorationBenchmark::test);
            for (var result : runs.map(run -> pool.submit(() -> execute(run))).toList()) {
                result.get();
            }
        }
        return (System.nanoTime() - start) / 1e9;
    }

    private static void execute(DynamicTest run) {
        try {
            run.getExecutable().execute();
        } catch (Throwable failure) {
            throw new IllegalStateException(run.getDisplayName(), failure);
        }
    }

    /** Starts an operator that applies ten ConfigMaps for a ConfigMap named input. */
    private static AutoCloseable startOperator(ClusterConnection connection) {
        var client = connection.client(KubernetesClient.class);
        client.configMaps()
                .inform(
                        new ResourceEventHandler<>() {
                            @Override
                            public void onAdd(ConfigMap added) {
                                for (int i = 1;
                                        i <= WRITES
                                                && added.getMetadata().getName().equals("input");
                                        i++) {
                                    client.resource(map("output-" + i)).serverSideApply();
                                }
                            }

                            @Override
                            public void onUpdate(ConfigMap before, ConfigMap after) {}

                            @Override
                            public void onDelete(ConfigMap deleted, boolean finalStateUnknown) {}
                        });
        return client;
    }

    private static void test(Kaptan cluster) {
        var client = cluster.client(KubernetesClient.class);
        client.resource(map("input")).create();
        client.configMaps()
                .withName("output-" + WRITES)
                .waitUntilCondition(Objects::nonNull, 1, TimeUnit.MINUTES);
    }

    private static ConfigMap map(String name) {
        return new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build();
    }
}
