package dev.kaptan.benchmarks.servers;

import dev.kaptan.api.engine.authorization.AuthorizerFactory;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.plugin.spring.SpringSecurityAuthorizer;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * Measures what Spring Security's managers add to the engine's own combination of the same rules.
 * The difference between two builds would vanish in their spread. It is set against a cluster in
 * memory, whose start and gets cost less than those of {@code kaptan up}.
 */
@Command(
        name = "authorization",
        description = "CPU time that Spring Security adds to a start and to a get")
public final class AuthorizationBenchmark implements Benchmark {

    private static final int DECISIONS_PER_GET = 50;

    @Option(names = "--gets", description = "In each round")
    private int gets = 20_000;

    @Option(names = "--rounds", description = "After one that warms up this JVM")
    private int rounds = 5;

    private record Round(double get, double added) {}

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        long begin = processNanos();
        try (var cluster = KaptanCluster.builder().nodes(1).start()) {
            double start = processNanos() - begin;
            var path = "/api/v1/namespaces/default/serviceaccounts/default";
            var request = RequestInfoFactory.parse("GET", path, QueryParameters.NONE);
            Authorizer node = (_, _) -> Authorizer.Decision.NO_OPINION;
            Authorizer rbac = (_, _) -> new Authorizer.Decision.Allowed("");
            var engine = AuthorizerFactory.NODE_RBAC.create(node, rbac, List.of());

            begin = threadNanos();
            var spring = new SpringSecurityAuthorizer(List.of(node, rbac));
            decide(spring, request, 1);
            double first = threadNanos() - begin;

            int decisions = gets * DECISIONS_PER_GET;
            var measured =
                    AlternatingRounds.of(
                                    "authorization",
                                    1,
                                    1,
                                    rounds,
                                    (_, _) -> {
                                        long before = processNanos();
                                        for (int i = 0; i < gets; i++) {
                                            cluster.client().raw(path);
                                        }
                                        return new Round(
                                                (double) (processNanos() - before) / gets,
                                                decide(spring, request, decisions)
                                                        - decide(engine, request, decisions));
                                    })
                            .byServer()
                            .getFirst();
            return BenchmarkReport.of("CPU time", "added by Spring Security", "total", "times")
                    .row(
                            "Start, ms",
                            Math.round(first / 1e6),
                            Math.round(start / 1e6),
                            "%.4f".formatted(first / start))
                    .row(
                            "Get, ns",
                            MeasurementSample.of(measured, Round::added).summary(0),
                            MeasurementSample.of(measured, Round::get).summary(0),
                            MeasurementSample.of(measured, round -> round.added() / round.get())
                                    .summary(4));
        }
    }

    /** Returns the CPU time of one decision for a user whom only RBAC allows, in nanoseconds. */
    private static double decide(Authorizer authorizer, RequestInfo request, int times) {
        var user = User.serviceAccount("default", "operator");
        long begin = threadNanos();
        for (int i = 0; i < times; i++) {
            if (!(authorizer.authorize(user, request) instanceof Authorizer.Decision.Allowed)) {
                throw new IllegalStateException("the request was not allowed");
            }
        }
        return (double) (threadNanos() - begin) / times;
    }

    private static long threadNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static long processNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
