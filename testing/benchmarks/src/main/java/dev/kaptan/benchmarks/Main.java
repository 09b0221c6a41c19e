package dev.kaptan.benchmarks;

import dev.kaptan.benchmarks.etcd.EtcdBenchmark;
import dev.kaptan.benchmarks.network.IngressProxyBenchmark;
import dev.kaptan.benchmarks.network.ServiceDnsBenchmark;
import dev.kaptan.benchmarks.network.ServiceProxyBenchmark;
import dev.kaptan.benchmarks.servers.AdmissionBenchmark;
import dev.kaptan.benchmarks.servers.ApiServerComparisonBenchmark;
import dev.kaptan.benchmarks.servers.ChartBenchmark;
import dev.kaptan.benchmarks.servers.CheckoutBenchmark;
import dev.kaptan.benchmarks.servers.CloneBenchmark;
import dev.kaptan.benchmarks.servers.EnvtestStartupBenchmark;
import dev.kaptan.benchmarks.servers.EnvtestSuiteBenchmark;
import dev.kaptan.benchmarks.servers.FailoverBenchmark;
import dev.kaptan.benchmarks.servers.FirstPodBenchmark;
import dev.kaptan.benchmarks.servers.ImageLoadBenchmark;
import dev.kaptan.benchmarks.servers.KubernetesComparisonBenchmark;
import dev.kaptan.benchmarks.servers.LifecycleBenchmark;
import dev.kaptan.benchmarks.servers.ManifestsBenchmark;
import dev.kaptan.benchmarks.servers.NodeAgentBenchmark;
import dev.kaptan.benchmarks.servers.RehearsalBenchmark;
import dev.kaptan.benchmarks.servers.ScaleBenchmark;
import dev.kaptan.benchmarks.servers.ServiceThroughputBenchmark;
import dev.kaptan.benchmarks.servers.SnapshotBenchmark;
import dev.kaptan.benchmarks.servers.StreamsBenchmark;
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
            RehearsalBenchmark.class,
            FirstPodBenchmark.class,
            NodeAgentBenchmark.class,
            StreamsBenchmark.class,
            FailoverBenchmark.class,
            CheckoutBenchmark.class,
            ApiServerComparisonBenchmark.class,
            CloneBenchmark.class,
            SnapshotBenchmark.class,
            ImageLoadBenchmark.class,
            ManifestsBenchmark.class,
            ChartBenchmark.class,
            AdmissionBenchmark.class,
            ServiceThroughputBenchmark.class,
            EtcdBenchmark.class,
            JunitStartupBenchmark.class,
            EnvtestStartupBenchmark.class,
            EnvtestSuiteBenchmark.class,
            ServiceDnsBenchmark.class,
            ServiceProxyBenchmark.class,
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
