package dev.kaptan.benchmarks;

import dev.kaptan.benchmarks.etcd.EtcdBenchmark;
import dev.kaptan.benchmarks.etcd.PartitionBenchmark;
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
import dev.kaptan.benchmarks.process.CliLatencyBenchmark;
import dev.kaptan.benchmarks.process.IdleProcessBenchmark;
import dev.kaptan.benchmarks.process.StartupBenchmark;
import dev.kaptan.benchmarks.scheduler.SchedulerLoopBenchmark;
import dev.kaptan.benchmarks.servers.ApiServerComparisonBenchmark;
import dev.kaptan.benchmarks.servers.ComposeMemoryBenchmark;
import dev.kaptan.benchmarks.servers.EnvtestStartupBenchmark;
import dev.kaptan.benchmarks.servers.FirstUseBenchmark;
import dev.kaptan.benchmarks.servers.KubernetesComparisonBenchmark;
import dev.kaptan.benchmarks.servers.LifecycleBenchmark;
import dev.kaptan.benchmarks.servers.NodeContainerBenchmark;
import dev.kaptan.benchmarks.servers.ScaleBenchmark;
import dev.kaptan.benchmarks.servers.VolumeSnapshotBenchmark;
import dev.kaptan.benchmarks.testing.ExplorationBenchmark;
import dev.kaptan.benchmarks.testing.JunitStartupBenchmark;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The entry point of {@code testing/benchmarks/run NAME --argument=value ...}. */
@Command(
        name = "testing/benchmarks/run",
        scope = ScopeType.INHERIT,
        showDefaultValues = true,
        subcommands = {
            KubernetesComparisonBenchmark.class,
            LifecycleBenchmark.class,
            ScaleBenchmark.class,
            NodeContainerBenchmark.class,
            ComposeMemoryBenchmark.class,
            DeploymentSchedulingBenchmark.class,
            NamespaceListBenchmark.class,
            ApiThroughputBenchmark.class,
            ApiServerComparisonBenchmark.class,
            IdleWatchBenchmark.class,
            OpenApiInterferenceBenchmark.class,
            ObjectMemoryBenchmark.class,
            SecretEncryptionBenchmark.class,
            AdmissionCostBenchmark.class,
            AdmissionPolicyBenchmark.class,
            OidcUserMemoryBenchmark.class,
            IdleJobsBenchmark.class,
            PodStartupBenchmark.class,
            IdleProcessBenchmark.class,
            StartupBenchmark.class,
            FirstUseBenchmark.class,
            VolumeSnapshotBenchmark.class,
            CliLatencyBenchmark.class,
            EtcdBenchmark.class,
            PartitionBenchmark.class,
            SchedulerLoopBenchmark.class,
            JunitStartupBenchmark.class,
            ExplorationBenchmark.class,
            EnvtestStartupBenchmark.class,
            ServiceRulesBenchmark.class,
            ServiceDnsBenchmark.class,
            ServiceTrafficBenchmark.class,
            IngressProxyBenchmark.class
        })
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new Main())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionStrategy(Main::measure);
    }

    private static int measure(ParseResult parsed) {
        if (!parsed.hasSubcommand()) {
            throw new ParameterException(parsed.commandSpec().commandLine(), "name a benchmark");
        }
        var command = parsed.subcommand().commandSpec().commandLine();
        BenchmarkReport report;
        try {
            report = command.<Benchmark>getCommand().run();
        } catch (IllegalArgumentException misused) {
            throw new ParameterException(command, misused.getMessage(), misused);
        } catch (Exception failed) {
            throw new ExecutionException(command, "the benchmark failed", failed);
        }
        System.out.println(
                "`testing/benchmarks/run " + String.join(" ", parsed.originalArgs()) + "`");
        System.out.println();
        System.out.println(report.markdown());
        System.out.println(HostInfo.description());
        return 0;
    }
}
