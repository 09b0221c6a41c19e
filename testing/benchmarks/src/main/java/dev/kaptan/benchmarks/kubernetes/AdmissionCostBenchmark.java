package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.ProcessUsage;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Measures what authorization and admission add to the cost of creating a Pod. Alternates between
 * namespaces with and without each feature. The Pods are never scheduled.
 */
@Command(
        name = "admission",
        description =
                "Cost of roles, PodSecurity, a quota and ten policies for the creation of a Pod")
public final class AdmissionCostBenchmark implements Benchmark {

    private static final int ROLES = 1000;
    private static final int CLIENTS = 8;
    private static final String RBAC =
            "/apis/rbac.authorization.k8s.io/v1/namespaces/benchmark-roles/";

    @Mixin private final KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(names = "--rounds")
    private int rounds = 20;

    @Option(names = "--requests")
    private int requests = 100;

    @Option(names = "--pid", required = true, description = "The process ID of the server")
    private long pid;

    @Override
    public BenchmarkReport run() throws InterruptedException {
        var server = new ProcessUsage(pid);
        var spaces = new ArrayList<BenchmarkNamespace>();
        try (RawApiClient api = kubeconfig.connect()) {
            try {
                spaces.add(BenchmarkNamespace.create(api, "benchmark-roles"));
                createRoles(api);
                AdmissionScenario.createPolicies(api);
                var guarded =
                        new EnumMap<AdmissionScenario, BenchmarkNamespace>(AdmissionScenario.class);
                for (AdmissionScenario admissionScenario : AdmissionScenario.values()) {
                    var space = BenchmarkNamespace.create(api, admissionScenario.namespace());
                    spaces.add(space);
                    admissionScenario.prepare(api, space);
                    guarded.put(admissionScenario, space);
                }
                return report(measure(api, guarded, server, rounds, requests));
            } finally {
                spaces.forEach(BenchmarkNamespace::close);
                AdmissionScenario.removePolicies(api);
            }
        }
    }

    private static void createRoles(RawApiClient api) throws InterruptedException {
        ClosedLoopLoad.times(
                ROLES,
                CLIENTS,
                (_, number) ->
                        api.ignoringNotFoundOrConflict(() ->
                                api.post(
                                        RBAC + "roles",
                                        """
                                        {"metadata":{"name":"r%d"},"rules":[{"apiGroups":[""],"resources":["pods","services"],"verbs":["get","list"]}]}\
                                        """
                                                .formatted(number))));
        ClosedLoopLoad.times(
                2 * ROLES,
                CLIENTS,
                (_, number) ->
                        api.ignoringNotFoundOrConflict(() ->
                                api.post(
                                        RBAC + "rolebindings",
                                        """
                                        {"metadata":{"name":"b%1$d"},"subjects":[{"kind":"User","name":"user-%1$d"}],
                                         "roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"r%2$d"}}\
                                        """
                                                .formatted(number, number % ROLES))));
    }

    /** The accumulated results of one namespace's rounds. */
    private static final class RoundResults {
        private final List<Double> medians = new ArrayList<>();
        private double cpuSeconds;
        private int requests;

        void add(double median, double cpu, int count) {
            medians.add(median);
            cpuSeconds += cpu;
            requests += count;
        }

        MeasurementSample latency() {
            return MeasurementSample.of(
                    medians.stream().mapToDouble(Double::doubleValue).toArray());
        }

        double cpuMillis() {
            return 1000 * cpuSeconds / requests;
        }
    }

    private static Map<AdmissionScenario, RoundResults> measure(
            RawApiClient api,
            Map<AdmissionScenario, BenchmarkNamespace> spaces,
            ProcessUsage server,
            int rounds,
            int requests)
            throws InterruptedException {
        var roundResults = new EnumMap<AdmissionScenario, RoundResults>(AdmissionScenario.class);
        List<AdmissionScenario> order = new ArrayList<>(spaces.keySet());
        for (int round = 0; round <= rounds; round++) {
            for (AdmissionScenario admissionScenario : order) {
                String prefix = "p" + round + "-";
                String pods = Objects.requireNonNull(spaces.get(admissionScenario)).core("pods");
                ClosedLoopLoad.LoadOperation create =
                        (_, number) ->
                                api.postAs(
                                        admissionScenario.usesRbac() ? "" : "system:masters",
                                        pods,
                                        pod(prefix + number));
                double before = server.cpuSeconds();
                double median = ClosedLoopLoad.times(requests, 1, create).p50Millis();
                if (round > 0) { // the first round is a warm-up
                    roundResults
                            .computeIfAbsent(admissionScenario, _ -> new RoundResults())
                            .add(median, server.cpuSeconds() - before, requests);
                }
            }
            Collections.rotate(order, 1); // rotate so that no namespace is always first
        }
        return roundResults;
    }

    private static String pod(String name) {
        return """
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s","labels":{"app":"a"}},"spec":{
         "schedulerName":"none","containers":[{"name":"c","image":"i:1","resources":{"requests":{"cpu":"1m"}}}]}}\
        """
                .formatted(name);
    }

    private static BenchmarkReport report(Map<AdmissionScenario, RoundResults> resultsByScenario) {
        var report = BenchmarkReport.of("with", "create, ms", "ratio", "server CPU, ms", "ratio");
        RoundResults plain =
                Objects.requireNonNull(resultsByScenario.get(AdmissionScenario.NOTHING));
        resultsByScenario.forEach((admissionScenario, each) ->
                report.row(
                        admissionScenario.title(),
                        each.latency().summary(2),
                        "%.2f".formatted(each.latency().median() / plain.latency().median()),
                        "%.2f".formatted(each.cpuMillis()),
                        "%.2f".formatted(each.cpuMillis() / plain.cpuMillis())));
        return report;
    }
}
