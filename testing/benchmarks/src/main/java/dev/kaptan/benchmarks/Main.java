package dev.kaptan.benchmarks;

import dev.kaptan.benchmarks.etcd.EtcdBenchmark;
import dev.kaptan.benchmarks.kubernetes.AdmissionCostBenchmark;
import dev.kaptan.benchmarks.kubernetes.AdmissionPolicyBenchmark;
import dev.kaptan.benchmarks.kubernetes.ApiThroughputBenchmark;
import dev.kaptan.benchmarks.kubernetes.DeploymentSchedulingBenchmark;
import dev.kaptan.benchmarks.kubernetes.IdleJobsBenchmark;
import dev.kaptan.benchmarks.kubernetes.IdleWatchBenchmark;
import dev.kaptan.benchmarks.kubernetes.NamespaceListBenchmark;
import dev.kaptan.benchmarks.kubernetes.ObjectMemoryBenchmark;
import dev.kaptan.benchmarks.kubernetes.OidcUserMemoryBenchmark;
import dev.kaptan.benchmarks.kubernetes.OpenApiInterferenceBenchmark;
import dev.kaptan.benchmarks.kubernetes.PodStartupBenchmark;
import dev.kaptan.benchmarks.kubernetes.SecretEncryptionBenchmark;
import dev.kaptan.benchmarks.network.IngressProxyBenchmark;
import dev.kaptan.benchmarks.network.ServiceDnsBenchmark;
import dev.kaptan.benchmarks.network.ServiceRulesBenchmark;
import dev.kaptan.benchmarks.network.ServiceTrafficBenchmark;
import dev.kaptan.benchmarks.process.IdleProcessBenchmark;
import dev.kaptan.benchmarks.process.StartupBenchmark;
import dev.kaptan.benchmarks.scheduler.SchedulerLoopBenchmark;
import dev.kaptan.benchmarks.servers.ApiServerComparisonBenchmark;
import dev.kaptan.benchmarks.testing.JunitStartupBenchmark;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The entry point of {@code testing/benchmarks/run NAME --argument=value ...}. */
public final class Main {

    private static final List<Benchmark> ALL =
            List.of(
                    new DeploymentSchedulingBenchmark(),
                    new NamespaceListBenchmark(),
                    new ApiThroughputBenchmark(),
                    new ApiServerComparisonBenchmark(),
                    new IdleWatchBenchmark(),
                    new OpenApiInterferenceBenchmark(),
                    new ObjectMemoryBenchmark(),
                    new SecretEncryptionBenchmark(),
                    new AdmissionCostBenchmark(),
                    new AdmissionPolicyBenchmark(),
                    new OidcUserMemoryBenchmark(),
                    new IdleJobsBenchmark(),
                    new PodStartupBenchmark(),
                    new IdleProcessBenchmark(),
                    new StartupBenchmark(),
                    new EtcdBenchmark(),
                    new SchedulerLoopBenchmark(),
                    new JunitStartupBenchmark(),
                    new ServiceRulesBenchmark(),
                    new ServiceDnsBenchmark(),
                    new ServiceTrafficBenchmark(),
                    new IngressProxyBenchmark());

    private Main() {}

    public static void main(String[] args) {
        System.exit(run(List.of(args)));
    }

    private static int run(List<String> args) {
        @Nullable Benchmark chosen = args.isEmpty() ? null : find(args.getFirst());
        if (chosen == null) {
            System.err.println(usage());
            return 2;
        }
        try {
            measure(chosen, args);
            return 0;
        } catch (IllegalArgumentException misused) {
            System.err.println(misused.getMessage());
            return 2;
        } catch (Exception failed) {
            failed.printStackTrace();
            return 1;
        }
    }

    private static @Nullable Benchmark find(String name) {
        return ALL.stream().filter(one -> one.name().equals(name)).findFirst().orElse(null);
    }

    private static String usage() {
        return ALL.stream()
                .map(one -> "  %-10s %s".formatted(one.name(), one.summary()))
                .collect(
                        Collectors.joining(
                                "\n", "testing/benchmarks/run NAME [--argument=value ...]\n", ""));
    }

    private static void measure(Benchmark benchmark, List<String> args) throws Exception {
        var arguments = BenchmarkArguments.parse(args.subList(1, args.size()));
        BenchmarkReport report = benchmark.run(arguments);
        System.out.println("`testing/benchmarks/run " + String.join(" ", args) + "`");
        System.out.println();
        System.out.println(report.markdown());
        System.out.println(HostInfo.description());
        Set<String> unused = arguments.unused();
        if (!unused.isEmpty()) {
            throw new IllegalArgumentException(benchmark.name() + " does not support " + unused);
        }
    }
}
