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

/** Conformance tests on one cluster, several at a time, whose results are told one by one. */
public final class ConformanceRun {

    private final Map<String, Future<?>> results;

    /** Begins with the first sentences. */
    public ConformanceRun(KubernetesClient client, List<String> sentences, int atATime) {
        var suite = new ConformanceSuite(client, "conformance");
        var executor = Executors.newFixedThreadPool(atATime);
        results =
                sentences.stream()
                        .collect(
                                Collectors.toMap(
                                        Function.identity(),
                                        sentence ->
                                                executor.submit(() -> {
                                                    suite.run(sentence);
                                                    return sentence;
                                                })));
        executor.shutdown();
    }

    /** Waits for a test, and fails as it has failed. */
    public void require(String sentence) throws Throwable {
        try {
            results.get(sentence).get();
        } catch (ExecutionException e) {
            throw e.getCause();
        }
    }
}
