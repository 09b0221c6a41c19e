package dev.kaptan.conformance;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs conformance tests against a cluster, each in its own temporary namespace. Thread-safe. */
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
                            ContainerLifecycleScenarios.scenarios(),
                            ConfigMapAndSecretVolumeScenarios.scenarios(),
                            DownwardApiVolumeScenarios.scenarios(),
                            EmptyDirAndSubPathScenarios.scenarios(),
                            ImageVolumeScenarios.scenarios(),
                            PersistentVolumeScenarios.scenarios(),
                            ResourceQuotaScenarios.scenarios(),
                            LimitRangeAndQuotaScenarios.scenarios(),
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

    private static final List<ConformanceScenario> WITH_FORMS =
            Stream.concat(FormScenarios.scenarios().stream(), SCENARIOS.stream()).toList();

    private final KubernetesClient client;
    private final @Nullable String hostName;
    private final String prefix;
    private final boolean controllers;
    private final AtomicInteger count = new AtomicInteger();

    /**
     * Creates a suite.
     *
     * @param prefix the namespace prefix, which must differ between runs on one cluster
     */
    public ConformanceSuite(KubernetesClient client, String prefix) {
        this(client, prefix, true);
    }

    /**
     * Creates a suite.
     *
     * @param controllers false for a standalone API server, where nothing creates ServiceAccounts
     */
    public ConformanceSuite(KubernetesClient client, String prefix, boolean controllers) {
        this(client, prefix, controllers, null);
    }

    /**
     * @param hostName see {@link ClusterFixture#hostName}
     */
    ConformanceSuite(
            KubernetesClient client,
            String prefix,
            boolean controllers,
            @Nullable String hostName) {
        this.hostName = hostName;
        this.client = client;
        this.prefix = prefix;
        this.controllers = controllers;
    }

    /** Returns the names of all implemented tests, as spelled in Kubernetes' conformance list. */
    public static List<String> testNames() {
        return SCENARIOS.stream().map(ConformanceScenario::name).toList();
    }

    /** Returns the names of the tests that run in seconds, even on simulated containers. */
    public static List<String> quickTestNames() {
        return testNames(ConformanceScenario.Prerequisite.LITTLE);
    }

    /** Returns the names of the tests that need real containers. */
    public static List<String> containerTestNames() {
        return testNames(ConformanceScenario.Prerequisite.CONTAINERS);
    }

    /** Returns the names of the tests for each {@link Form}, whose host may lack a registry. */
    static List<String> formTestNames() {
        return WITH_FORMS.stream()
                .filter(scenario ->
                        scenario.prerequisite() != ConformanceScenario.Prerequisite.REGISTRY)
                .map(ConformanceScenario::name)
                .toList();
    }

    private static List<String> testNames(ConformanceScenario.Prerequisite needs) {
        return SCENARIOS.stream()
                .filter(scenario -> scenario.prerequisite() == needs)
                .map(ConformanceScenario::name)
                .toList();
    }

    /**
     * Runs a test.
     *
     * @throws AssertionError if the test fails; the message includes the observed value
     */
    public void run(String testName) throws Exception {
        ConformanceScenario scenario =
                WITH_FORMS.stream()
                        .filter(each -> each.name().equals(testName))
                        .findFirst()
                        .orElseThrow(
                                () -> new IllegalArgumentException("no such test: " + testName));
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
            var cluster = new ClusterFixture(client, namespace, hostName);
            if (controllers) { // Pods are rejected until it exists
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
     * Runs tests and returns when all have finished.
     *
     * @param parallelism the number of concurrent tests
     * @param onResult receives each result as soon as its test finishes
     */
    List<TestResult> run(List<String> sentences, int parallelism, Consumer<TestResult> onResult)
            throws InterruptedException, ExecutionException {
        var results = new ArrayList<TestResult>();
        try (var executor = Executors.newFixedThreadPool(parallelism)) {
            for (var result :
                    executor.invokeAll(
                            sentences.stream()
                                    .<Callable<TestResult>>map(testName ->
                                            () -> {
                                                TestResult result = result(testName);
                                                onResult.accept(result);
                                                return result;
                                            })
                                    .toList())) {
                results.add(result.get());
            }
        }
        return results;
    }

    private TestResult result(String testName) {
        try {
            run(testName);
            return new TestResult(testName, "");
        } catch (AssertionError e) {
            return new TestResult(testName, String.valueOf(e.getMessage()));
        } catch (Exception e) {
            return new TestResult(
                    testName, e + (e.getCause() == null ? "" : " (" + e.getCause() + ")"));
        }
    }

    /**
     * The result of one test.
     *
     * @param failure the failure message, or empty if the test passed
     */
    record TestResult(String testName, String failure) {
        boolean passed() {
            return failure.isEmpty();
        }
    }
}
