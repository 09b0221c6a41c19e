package dev.kaptan.conformance;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs scenarios on the cluster of a client, each in a namespace of its own, which it deletes
 * afterwards. Thread-safe.
 */
public final class Suite {

    private static final List<Scenario> SCENARIOS =
            Stream.of(
                            Operations.scenarios(),
                            Basics.scenarios(),
                            Watches.scenarios(),
                            Accounts.scenarios(),
                            Definitions.scenarios(),
                            Published.scenarios(),
                            FieldChecks.scenarios(),
                            Policies.scenarios(),
                            Namespaces.scenarios(),
                            Workloads.scenarios(),
                            Rollouts.scenarios(),
                            Daemons.scenarios(),
                            StatefulSets.scenarios(),
                            Jobs.scenarios(),
                            CronJobs.scenarios(),
                            Disruptions.scenarios(),
                            GarbageCollection.scenarios(),
                            Services.scenarios(),
                            EndpointObjects.scenarios(),
                            Scheduling.scenarios(),
                            PodObjects.scenarios(),
                            Runtimes.scenarios(),
                            Environments.scenarios(),
                            Endings.scenarios(),
                            KeyVolumes.scenarios(),
                            FieldVolumes.scenarios(),
                            DirectoryVolumes.scenarios(),
                            ImageVolumes.scenarios(),
                            Volumes.scenarios(),
                            Quotas.scenarios(),
                            Limits.scenarios(),
                            Evictions.scenarios(),
                            HookRefusals.scenarios(),
                            HookChanges.scenarios(),
                            HookObjects.scenarios(),
                            Conversions.scenarios(),
                            Commands.scenarios(),
                            Proxies.scenarios(),
                            Applications.scenarios(),
                            MutatingPolicies.scenarios(),
                            AccountTokens.scenarios(),
                            ServiceTraffic.scenarios(),
                            NodeNetworks.scenarios(),
                            NameResolution.scenarios(),
                            ApiProxies.scenarios(),
                            EntryPoints.scenarios(),
                            SubPaths.scenarios(),
                            Probes.scenarios(),
                            LifecycleHooks.scenarios(),
                            Privileges.scenarios(),
                            Resizes.scenarios(),
                            StreamSockets.scenarios())
                    .flatMap(List::stream)
                    .toList();

    private final KubernetesClient client;
    private final String prefix;
    private final boolean controllers;
    private final AtomicInteger count = new AtomicInteger();

    /**
     * @param prefix of the namespaces; two runs on one cluster need different ones
     */
    public Suite(KubernetesClient client, String prefix) {
        this(client, prefix, true);
    }

    /**
     * @param controllers false on an API server alone, where nobody makes accounts
     */
    public Suite(KubernetesClient client, String prefix, boolean controllers) {
        this.client = client;
        this.prefix = prefix;
        this.controllers = controllers;
    }

    /** The sentences of all tests that are written, as the public list has them. */
    public static List<String> sentences() {
        return SCENARIOS.stream().map(Scenario::sentence).toList();
    }

    /** Those that take seconds, on simulated containers, too. */
    public static List<String> quickSentences() {
        return sentences(Scenario.Needs.LITTLE);
    }

    /** Those that only real containers pass. */
    public static List<String> containerSentences() {
        return sentences(Scenario.Needs.CONTAINERS);
    }

    private static List<String> sentences(Scenario.Needs needs) {
        return SCENARIOS.stream()
                .filter(scenario -> scenario.needs() == needs)
                .map(Scenario::sentence)
                .toList();
    }

    /**
     * Runs a test.
     *
     * @throws AssertionError where the cluster does not pass; its text says what was seen
     */
    public void run(String sentence) throws Exception {
        Scenario scenario =
                SCENARIOS.stream()
                        .filter(each -> each.sentence().equals(sentence))
                        .findFirst()
                        .orElseThrow(
                                () -> new IllegalArgumentException("no such test: " + sentence));
        String namespace = prefix + "-" + count.incrementAndGet();
        client.namespaces()
                .resource(
                        new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(namespace)
                                .endMetadata()
                                .build())
                .create();
        try {
            var cluster = new Cluster(client, namespace);
            if (controllers) { // no Pod is taken before
                Cluster.await(
                        "the default service account",
                        () -> cluster.get(cluster.core("serviceaccounts/default")).code() == 200);
            }
            scenario.body().run(cluster);
        } finally {
            client.namespaces().withName(namespace).delete();
        }
    }

    /**
     * Runs tests, and returns when all have ended.
     *
     * @param atATime how many run beside each other
     * @param ended is told of each result at once
     */
    List<Result> run(List<String> sentences, int atATime, Consumer<Result> ended)
            throws InterruptedException, ExecutionException {
        var results = new ArrayList<Result>();
        try (var executor = Executors.newFixedThreadPool(atATime)) {
            for (var result :
                    executor.invokeAll(
                            sentences.stream()
                                    .<Callable<Result>>map(sentence ->
                                            () -> {
                                                Result result = result(sentence);
                                                ended.accept(result);
                                                return result;
                                            })
                                    .toList())) {
                results.add(result.get());
            }
        }
        return results;
    }

    private Result result(String sentence) {
        try {
            run(sentence);
            return new Result(sentence, "");
        } catch (AssertionError e) {
            return new Result(sentence, String.valueOf(e.getMessage()));
        } catch (Exception e) {
            return new Result(sentence, e.toString());
        }
    }

    /**
     * How a test ended.
     *
     * @param failure what was seen; empty where the test passed
     */
    record Result(String sentence, String failure) {
        boolean passed() {
            return failure.isEmpty();
        }
    }
}
