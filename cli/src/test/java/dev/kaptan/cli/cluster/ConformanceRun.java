package dev.kaptan.cli.cluster;

import dev.kaptan.conformance.ConformanceSuite;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs conformance tests concurrently on one cluster, and reports each result separately. */
public final class ConformanceRun {

    private final Map<String, Future<?>> results;

    /** Starts the tests in the given order. */
    public ConformanceRun(KubernetesClient client, List<String> testNames, int parallelism) {
        var suite = new ConformanceSuite(client, "conformance");
        var executor = Executors.newFixedThreadPool(parallelism);
        results =
                testNames.stream()
                        .collect(
                                Collectors.toMap(
                                        Function.identity(),
                                        testName ->
                                                executor.submit(() -> {
                                                    suite.run(testName);
                                                    return testName;
                                                })));
        executor.shutdown();
    }

    /** Waits for a test to finish and rethrows its failure. */
    public void require(String testName) throws Throwable {
        try {
            results.get(testName).get();
        } catch (ExecutionException e) {
            throw e.getCause();
        }
    }
}
