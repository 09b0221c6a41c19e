package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.servers.GrowthTable.Results;
import dev.kaptan.benchmarks.servers.TargetTable.Target;

import io.fabric8.kubernetes.client.KubernetesClientException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.Locale;

/**
 * Creates ConfigMaps from sixteen clients, first through ValidatingAdmissionPolicies, and then
 * through webhooks, of which every second is mutating. Each load follows one as large that warms
 * up.
 */
@Command(
        name = "admission",
        description = "Creates through policies and webhooks, beside Kubernetes")
public final class AdmissionBenchmark implements Benchmark {

    private static final String API = "/apis/admissionregistration.k8s.io/v1/";

    /** Selects the ConfigMaps of one namespace. */
    private static final String MATCH =
            """
            "namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"%s"}},
            "%s":[{"apiGroups":[""],"apiVersions":["v1"],"resources":["configmaps"],"operations":["CREATE"]}]
            """;

    private static final String POLICY =
            """
            {"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingAdmissionPolicy",
             "metadata":{"name":"policy-%1$d"},"spec":{"matchConstraints":{%2$s},
              "variables":[{"name":"data","expression":"has(object.data) ? object.data : {}"}],
              "validations":[{"expression":"!object.metadata.name.startsWith('denied-%1$d-')"},
               {"expression":"variables.data.all(key, size(variables.data[key]) < 10000 + %1$d)"}]}}
            """;
    private static final String BINDING =
            """
            {"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingAdmissionPolicyBinding",
             "metadata":{"name":"policy-%1$d"},"spec":{"policyName":"policy-%1$d","validationActions":["Deny"]}}
            """;
    private static final String WEBHOOK =
            """
            {"apiVersion":"admissionregistration.k8s.io/v1","kind":"%sWebhookConfiguration",
             "metadata":{"name":"webhook-%d"},"webhooks":[{"name":"hook.example.com","sideEffects":"None",
              "admissionReviewVersions":["v1"],"clientConfig":%s,%s}]}
            """;
    private static final String CONFIG_MAP =
            """
            {"apiVersion":"v1","kind":"ConfigMap","metadata":{"generateName":"%s"},"data":{"a":"%s","b":"c"}}
            """;

    /** The size counts policies, and there is one webhook for so many of them. */
    private static final int POLICIES_PER_WEBHOOK = 10;

    private record Result(double policies, double webhooks) {}

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Option(
            names = "--policies",
            description = "The smaller of two sizes, with a tenth as many webhooks")
    private int policies = 10;

    @Option(names = "--requests")
    private int requests = 1000;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        if (policies % POLICIES_PER_WEBHOOK != 0) {
            throw new IllegalArgumentException(
                    "--policies must be a multiple of " + POLICIES_PER_WEBHOOK);
        }
        try (var planes = new ControlPlanes(options)) {
            // The webhooks run in this JVM.
            planes.prepare(cluster -> throughWebhooks(cluster, 4));
            var results =
                    Results.of(
                            planes,
                            policies,
                            (cluster, size) ->
                                    new Result(
                                            throughPolicies(cluster, size),
                                            throughWebhooks(cluster, size / POLICIES_PER_WEBHOOK)));
            var byWebhooks =
                    new Results<>(
                            policies / POLICIES_PER_WEBHOOK, results.usual(), results.large());
            var table = new GrowthTable(planes.sides());
            var what = String.format(Locale.ROOT, "%,d creates through ", requests);
            table.add(what + "policies", "of them", results, Result::policies, Target.atMost(1));
            table.add(what + "webhooks", "of them", byWebhooks, Result::webhooks, Target.atMost(1));
            return table.report();
        }
    }

    private double throughPolicies(RunningCluster cluster, int count)
            throws IOException, InterruptedException {
        cluster.createNamespace("policies");
        for (int i = 0; i < count; i++) {
            cluster.post(
                    API + "validatingadmissionpolicies",
                    POLICY.formatted(i, MATCH.formatted("policies", "resourceRules")));
            cluster.post(API + "validatingadmissionpolicybindings", BINDING.formatted(i));
        }
        RunningCluster.await(
                "the last policy",
                () -> !create(cluster, "policies", "denied-" + (count - 1) + "-"));
        load(cluster, "policies");
        return load(cluster, "policies");
    }

    private double throughWebhooks(RunningCluster cluster, int count)
            throws IOException, InterruptedException {
        cluster.createNamespace("webhooks");
        try (var server = new AllowingWebhook(cluster.kubeconfig().resolveSibling("pki"))) {
            for (int i = 0; i < count; i++) {
                var kind = i % 2 == 0 ? "Validating" : "Mutating";
                cluster.post(
                        API + kind.toLowerCase(Locale.ROOT) + "webhookconfigurations",
                        WEBHOOK.formatted(
                                kind,
                                i,
                                server.clientConfig(),
                                MATCH.formatted("webhooks", "rules")));
            }
            RunningCluster.await(
                    "all webhooks",
                    () -> create(cluster, "webhooks", "first-") && server.takeCalls() == count);
            load(cluster, "webhooks");
            double seconds = load(cluster, "webhooks");
            if (server.takeCalls() < 2L * requests * count) {
                throw new IllegalStateException("some requests have bypassed a webhook");
            }
            return seconds;
        }
    }

    /** Returns whether it was admitted. */
    private static boolean create(RunningCluster cluster, String namespace, String prefix) {
        try {
            cluster.post(path(namespace), CONFIG_MAP.formatted(prefix, ""));
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != 422) {
                throw e;
            }
            return false;
        }
    }

    private double load(RunningCluster cluster, String namespace)
            throws IOException, InterruptedException {
        var body = CONFIG_MAP.formatted("allowed-", "x".repeat(1400));
        try (var clients = new ConnectedClients(cluster.endpoint(), RequestRates.CLIENTS)) {
            return requests
                    / clients.times(requests, (to, _) -> to.post(path(namespace), body))
                            .perSecond();
        }
    }

    private static String path(String namespace) {
        return "/api/v1/namespaces/" + namespace + "/configmaps";
    }
}
