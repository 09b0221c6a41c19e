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
public final class ConformanceSuite {

    private static final List<ConformanceScenario> SCENARIOS =
            Stream.of(
                            ApiOperationScenarios.scenarios(),
                            ApiMachineryScenarios.scenarios(),
                            WatchScenarios.scenarios(),
                            ServiceAccountScenarios.scenarios(),
                            CrdScenarios.scenarios(),
                            CrdOpenApiScenarios.scenarios(),
                            FieldValidationScenarios.scenarios(),
                            ValidatingAdmissionPolicyScenarios.scenarios(),
                            NamespaceScenarios.scenarios(),
                            WorkloadScenarios.scenarios(),
                            RolloutScenarios.scenarios(),
                            DaemonSetScenarios.scenarios(),
                            StatefulSetScenarios.scenarios(),
                            JobScenarios.scenarios(),
                            CronJobScenarios.scenarios(),
                            DisruptionBudgetScenarios.scenarios(),
                            GarbageCollectorScenarios.scenarios(),
                            ServiceApiScenarios.scenarios(),
                            EndpointScenarios.scenarios(),
                            SchedulingScenarios.scenarios(),
                            PodLifecycleScenarios.scenarios(),
                            RuntimeClassScenarios.scenarios(),
                            EnvironmentVariableScenarios.scenarios(),
                            ContainerTerminationScenarios.scenarios(),
                            ConfigMapAndSecretVolumeScenarios.scenarios(),
                            DownwardApiVolumeScenarios.scenarios(),
                            EmptyDirAndSubPathScenarios.scenarios(),
                            ImageVolumeScenarios.scenarios(),
                            PersistentVolumeScenarios.scenarios(),
                            ResourceQuotaScenarios.scenarios(),
                            LimitRangeScenarios.scenarios(),
                            TaintEvictionScenarios.scenarios(),
                            WebhookDenialScenarios.scenarios(),
                            MutatingWebhookScenarios.scenarios(),
                            WebhookConfigurationScenarios.scenarios(),
                            ConversionWebhookScenarios.scenarios(),
                            KubectlCommandScenarios.scenarios(),
                            KubectlProxyScenarios.scenarios(),
                            KubectlApplicationScenarios.scenarios(),
                            MutatingAdmissionPolicyScenarios.scenarios(),
                            ServiceAccountTokenScenarios.scenarios(),
                            ServiceTrafficScenarios.scenarios(),
                            PodNetworkScenarios.scenarios(),
                            DnsScenarios.scenarios(),
                            ApiServerProxyScenarios.scenarios(),
                            ContainerCommandScenarios.scenarios(),
                            SubPathExprScenarios.scenarios(),
                            ProbeScenarios.scenarios(),
                            LifecycleHookScenarios.scenarios(),
                            SecurityContextScenarios.scenarios(),
                            InPlaceResizeScenarios.scenarios(),
                            WebSocketScenarios.scenarios())
                    .flatMap(List::stream)
                    .toList();

    private final KubernetesClient client;
    private final String prefix;
    private final boolean controllers;
    private final AtomicInteger count = new AtomicInteger();

    /**
     * @param prefix of the namespaces; two runs on one cluster need different ones
     */
    public ConformanceSuite(KubernetesClient client, String prefix) {
        this(client, prefix, true);
    }

    /**
     * @param controllers false on an API server alone, where nobody makes accounts
     */
    public ConformanceSuite(KubernetesClient client, String prefix, boolean controllers) {
        this.client = client;
        this.prefix = prefix;
        this.controllers = controllers;
    }

    /** The sentences of all tests that are written, as the public list has them. */
    public static List<String> sentences() {
        return SCENARIOS.stream().map(ConformanceScenario::sentence).toList();
    }

    /** Those that take seconds, on simulated containers, too. */
    public static List<String> quickSentences() {
        return sentences(ConformanceScenario.Prerequisite.LITTLE);
    }

    /** Those that only real containers pass. */
    public static List<String> containerSentences() {
        return sentences(ConformanceScenario.Prerequisite.CONTAINERS);
    }

    private static List<String> sentences(ConformanceScenario.Prerequisite needs) {
        return SCENARIOS.stream()
                .filter(scenario -> scenario.needs() == needs)
                .map(ConformanceScenario::sentence)
                .toList();
    }

    /**
     * Runs a test.
     *
     * @throws AssertionError where the cluster does not pass; its text says what was seen
     */
    public void run(String sentence) throws Exception {
        ConformanceScenario scenario =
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
            var cluster = new ClusterFixture(client, namespace);
            if (controllers) { // no Pod is taken before
                ClusterFixture.await(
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
    List<TestResult> run(List<String> sentences, int atATime, Consumer<TestResult> ended)
            throws InterruptedException, ExecutionException {
        var results = new ArrayList<TestResult>();
        try (var executor = Executors.newFixedThreadPool(atATime)) {
            for (var result :
                    executor.invokeAll(
                            sentences.stream()
                                    .<Callable<TestResult>>map(sentence ->
                                            () -> {
                                                TestResult result = result(sentence);
                                                ended.accept(result);
                                                return result;
                                            })
                                    .toList())) {
                results.add(result.get());
            }
        }
        return results;
    }

    private TestResult result(String sentence) {
        try {
            run(sentence);
            return new TestResult(sentence, "");
        } catch (AssertionError e) {
            return new TestResult(sentence, String.valueOf(e.getMessage()));
        } catch (Exception e) {
            return new TestResult(sentence, e.toString());
        }
    }

    /**
     * How a test ended.
     *
     * @param failure what was seen; empty where the test passed
     */
    record TestResult(String sentence, String failure) {
        boolean passed() {
            return failure.isEmpty();
        }
    }
}
