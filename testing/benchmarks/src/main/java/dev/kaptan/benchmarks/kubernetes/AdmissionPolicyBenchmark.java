package dev.kaptan.benchmarks.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.ApiServerConfig;
import dev.kaptan.api.engine.ApiServerConfig.PortRange;
import dev.kaptan.api.engine.ApiServerConfig.ServiceAccountKeys;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.authorization.AuthorizerChainFactory;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.engine.extension.aggregation.AggregationConfig;
import dev.kaptan.api.engine.extension.metrics.KubeletStatsReader;
import dev.kaptan.api.engine.rest.componentstatus.ComponentHealthReader;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.User;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/**
 * Measures the cost per admission policy on an in-process API server. Alternates between dry-run
 * Pod creations that match many policies and ones that match none.
 */
@Command(name = "policies", description = "Cost of one admission policy, in this process")
public final class AdmissionPolicyBenchmark implements Benchmark {

    private static final User ADMIN = User.of("benchmark", User.MASTERS_GROUP);
    private static final String GROUP = "/apis/admissionregistration.k8s.io/v1/";
    private static final String POD =
            """
            {"metadata":{"name":"p","labels":{"app":"a"}},"spec":{"containers":[{"name":"c","image":"i:1"},{"name":"d","image":"i:2"}]}}\
            """;

    @Option(names = "--policies")
    private int policies = 100;

    @Option(names = "--rounds")
    private int rounds = 30;

    @Option(names = "--requests")
    private int requests = 200;

    @Override
    public BenchmarkReport run() throws GeneralSecurityException {
        try (ApiServer server = server()) {
            for (String namespace : List.of("free", "bound")) {
                post(
                        server,
                        "/api/v1/namespaces",
                        "{\"metadata\":{\"name\":\"%1$s\",\"labels\":{\"policies\":\"%1$s\"}}}"
                                .formatted(namespace),
                        false);
                post(
                        server,
                        "/api/v1/namespaces/" + namespace + "/serviceaccounts",
                        "{\"metadata\":{\"name\":\"default\"}}",
                        false);
            }
            for (int i = 0; i < policies; i++) {
                create(server, i);
            }
            requireRejection(server);
            double[] costs = new double[rounds];
            for (int round = -rounds; round < rounds; round++) { // half of the rounds are warm-up
                double free = median(server, "free", requests);
                double bound = median(server, "bound", requests);
                if (round >= 0) {
                    costs[round] = (bound - free) / policies;
                }
            }
            return BenchmarkReport.of("policies", "cost per policy, us")
                    .row(policies, MeasurementSample.of(costs).summary(1));
        }
    }

    private static void create(ApiServer server, int number) {
        post(
                server,
                GROUP + "validatingadmissionpolicies",
                """
                {"metadata":{"name":"p%1$d"},"spec":{"matchConstraints":{"resourceRules":[{
                  "apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["pods"]}]},
                 "validations":[{"expression":"object.spec.containers.all(c, !has(c.securityContext) || !has(c.securityContext.privileged) || !c.securityContext.privileged)"},
                  {"expression":"!('forbidden-%1$d' in object.metadata.labels)"}]}}\
                """
                        .formatted(number),
                false);
        post(
                server,
                GROUP + "validatingadmissionpolicybindings",
                """
                {"metadata":{"name":"b%1$d"},"spec":{"policyName":"p%1$d","validationActions":["Deny"],
                 "matchResources":{"namespaceSelector":{"matchLabels":{"policies":"bound"}}}}}\
                """
                        .formatted(number),
                false);
    }

    /** Checks that the policies are enforced, by sending a Pod that violates one. */
    private static void requireRejection(ApiServer server) {
        server.serve(request("GET", GROUP + "validatingadmissionpolicybindings", "", false));
        try {
            post(
                    server,
                    "/api/v1/namespaces/bound/pods",
                    POD.replace("\"app\"", "\"forbidden-0\""),
                    true);
        } catch (ApiException rejected) {
            return;
        }
        throw new IllegalStateException("the policies are not enforced");
    }

    /** Returns the median latency in microseconds. */
    private static double median(ApiServer server, String namespace, int requests) {
        double[] micros = new double[requests];
        for (int i = 0; i < requests; i++) {
            long start = System.nanoTime();
            post(server, "/api/v1/namespaces/" + namespace + "/pods", POD, true);
            micros[i] = (System.nanoTime() - start) / 1e3;
        }
        return MeasurementSample.of(micros).median();
    }

    private static void post(ApiServer server, String path, String body, boolean dryRun) {
        server.serve(request("POST", path, body, dryRun));
    }

    private static ApiRequest request(String method, String path, String body, boolean dryRun) {
        var query = new QueryParameters(dryRun ? Map.of("dryRun", List.of("All")) : Map.of());
        return new ApiRequest(
                method,
                RequestInfoFactory.parse(method, path, query),
                query,
                "application/json",
                "application/json",
                "benchmark",
                ADMIN,
                () -> body.getBytes(UTF_8));
    }

    private static ApiServer server() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        var keys = generator.generateKeyPair();
        Clock clock = Clock.systemUTC();
        return ApiServer.start(
                new ApiServerConfig(
                        new InMemoryKeyValueStore(clock),
                        ValueTransformer.PLAIN,
                        clock,
                        new SecureRandom(),
                        "10.96.0.0/16",
                        PortRange.NODE_PORTS,
                        "127.0.0.1",
                        6443,
                        false,
                        new ServiceAccountKeys(
                                keys.getPrivate(), keys.getPublic(), "https://localhost"),
                        List.of(),
                        AuthorizerChainFactory.NODE_RBAC,
                        AdmissionConfig.BUILT_IN,
                        WebhookCaller.NONE,
                        KubeletStatsReader.NONE,
                        ComponentHealthReader.NONE,
                        AggregationConfig.NONE,
                        KubernetesRelease.DEFAULT,
                        Plugins.NONE));
    }
}
