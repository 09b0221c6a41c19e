package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.ProcessUsage;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Measures how quickly Service rules are programmed, both for a full sync after a host restart and
 * for a single endpoint change. The full sync is compared with loading the same Services in
 * kube-proxy's rule layout.
 */
@Command(
        name = "services",
        description =
                "Service rules after a restart and after a change, in a separate network namespace,"
                        + " as root")
public final class ServiceRulesBenchmark implements Benchmark {

    /**
     * The pause between endpoint changes, long enough that each gets its own nftables transaction.
     */
    private static final long PAUSE_MILLIS = 30;

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--changes")
    private int changes = 100;

    @Option(names = "--services")
    private int serviceCount = 10_000;

    @Option(names = "--few")
    private int fewServices = 100;

    @Override
    public BenchmarkReport run() throws Exception {
        var many = new SampleServices(serviceCount);
        var few = new SampleServices(fewServices);
        var report = restarts(many, rounds);
        var changed =
                BenchmarkReport.of(
                        "Services",
                        "from the watch event of one endpoint to its rule, ms",
                        "p99, ms",
                        "of which nft, ms");
        for (var services : List.of(few, many)) {
            change(services, changes, changed);
        }
        report.addTable(changed);
        return report;
    }

    private static BenchmarkReport restarts(SampleServices services, int rounds)
            throws IOException, InterruptedException {
        var agent = new ProcessUsage(ProcessHandle.current().pid());
        var whole = new double[rounds];
        var cpu = new double[rounds];
        var nft = new double[rounds];
        var chains = new double[rounds];
        var ratios = new double[rounds];
        String script = KubeProxyStyleRules.of(services);
        try (var api = FakeServiceApiServer.of(services)) {
            for (int i = 0; i < rounds; i++) {
                try (var host = NetworkNamespaceHost.create("services");
                        var proxy = new ServiceProxyFixture(api.url(), host)) {
                    double before = agent.cpuSeconds();
                    long begun = System.nanoTime();
                    proxy.start();
                    var change = host.await(SampleServices.address(services.count() - 1) + " ");
                    whole[i] = (change.ended() - begun) / 1e9;
                    cpu[i] = agent.cpuSeconds() - before;
                    nft[i] = change.seconds();
                }
                try (var host = NetworkNamespaceHost.create("chains")) {
                    chains[i] = host.load(script).seconds();
                }
                ratios[i] = chains[i] / nft[i];
                System.err.printf(
                        "round %d: %.2f s, CPU %.2f s, nft %.2f s; chains %.2f s%n",
                        i, whole[i], cpu[i], nft[i], chains[i]);
            }
        }
        return BenchmarkReport.of(
                        "Services",
                        "from synced caches to rules, s",
                        "of which nft, s",
                        "agent CPU, s",
                        "same, first run, s",
                        "nft with a chain per Service, s",
                        "ratio")
                .row(
                        services.count(),
                        MeasurementSample.of(whole).summary(2),
                        MeasurementSample.of(nft).summary(2),
                        MeasurementSample.of(cpu).summary(2),
                        String.format(Locale.ROOT, "%.2f", cpu[0]),
                        MeasurementSample.of(chains).summary(1),
                        MeasurementSample.of(ratios).summary(0));
    }

    private static void change(SampleServices services, int changes, BenchmarkReport report)
            throws IOException, InterruptedException {
        var whole = new double[changes];
        var nft = new double[changes];
        try (var host = NetworkNamespaceHost.create("changes");
                var api = FakeServiceApiServer.of(services);
                var proxy = new ServiceProxyFixture(api.url(), host)) {
            proxy.start();
            host.await(SampleServices.address(services.count() - 1) + " ");
            for (int i = -changes; i < changes; i++) { // half of the changes are warm-up
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                String endpoint = SampleServices.spareEndpoint(i + changes);
                long begun = System.nanoTime();
                api.replaceEndpoint((i + changes) % services.count(), endpoint);
                var change = host.await(endpoint + " ");
                if (i >= 0) {
                    whole[i] = (change.ended() - begun) / 1e6;
                    nft[i] = change.seconds() * 1e3;
                }
            }
        }
        report.row(
                services.count(),
                MeasurementSample.of(whole).summary(1),
                String.format(Locale.ROOT, "%.1f", MeasurementSample.of(whole).quantile(0.99)),
                MeasurementSample.of(nft).summary(1));
    }
}
