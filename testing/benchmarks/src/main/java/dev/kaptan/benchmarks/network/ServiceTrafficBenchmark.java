package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.Locale;

/**
 * Compares Pod-to-Pod traffic through a Service's cluster IP with traffic to the Pod IP, in
 * alternating rounds.
 */
@Command(
        name = "traffic",
        description =
                "A Pod reached through its Service and by its Pod IP, in network namespaces, as"
                        + " root")
public final class ServiceTrafficBenchmark implements Benchmark {

    @Option(names = "--rounds")
    private int rounds = 9;

    @Option(names = "--warm-up", description = "Unmeasured rounds")
    private int warmUp = 2;

    @Option(names = "--millis")
    private int millis = 1_000;

    @Option(names = "--services")
    private int serviceCount = 1_000;

    @Override
    public BenchmarkReport run() throws Exception {
        var services = new SampleServices(serviceCount);
        var report = BenchmarkReport.of("per second", "by Pod IP", "through the Service", "times");
        try (var api = FakeServiceApiServer.of(services);
                var network = new PodNetworkFixture();
                var proxy = new ServiceProxyFixture(api.url(), network.host())) {
            proxy.start();
            network.host().await(SampleServices.address(0) + " ");
            for (var traffic : TrafficPattern.values()) {
                measure(network, traffic, warmUp, rounds, millis, report);
            }
        }
        return report;
    }

    private static void measure(
            PodNetworkFixture network,
            TrafficPattern traffic,
            int warmUp,
            int rounds,
            int millis,
            BenchmarkReport report)
            throws IOException {
        var direct = new double[rounds];
        var viaService = new double[rounds];
        var ratios = new double[rounds];
        for (int i = -warmUp; i < rounds; i++) {
            boolean first = i % 2 == 0; // alternate so that neither is always first
            double one = rate(network, traffic, first, millis);
            double other = rate(network, traffic, !first, millis);
            if (i >= 0) {
                direct[i] = first ? one : other;
                viaService[i] = first ? other : one;
                ratios[i] = viaService[i] / direct[i];
            }
        }
        report.row(
                traffic.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                MeasurementSample.of(direct).summary(0),
                MeasurementSample.of(viaService).summary(0),
                MeasurementSample.of(ratios).summary(2));
    }

    private static double rate(
            PodNetworkFixture network, TrafficPattern traffic, boolean direct, int millis)
            throws IOException {
        return direct
                ? network.rate(
                        traffic, SampleServices.endpoint(0, 0), SampleServices.TARGET_PORT, millis)
                : network.rate(traffic, SampleServices.address(0), SampleServices.PORT, millis);
    }
}
