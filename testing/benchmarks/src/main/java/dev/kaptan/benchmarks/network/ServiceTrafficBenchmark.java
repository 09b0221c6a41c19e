package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;

import java.io.IOException;
import java.util.Locale;

/** Traffic from Pod to Pod through the Service's address, in turn with the Pod's own. */
public final class ServiceTrafficBenchmark implements Benchmark {

    @Override
    public String name() {
        return "traffic";
    }

    @Override
    public String summary() {
        return "a Pod reached through its Service and by its own address, in network namespaces,"
                + " as root: --services=1000 --rounds=9 --millis=1000 --warm-up=2 (rounds that do"
                + " not count)";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments) throws Exception {
        var services = new SampleServices(arguments.number("services", 1_000));
        int rounds = arguments.number("rounds", 9);
        int warmUp = arguments.number("warm-up", 2);
        int millis = arguments.number("millis", 1_000);
        var report = BenchmarkReport.of("per second", "by the Pod's address", "by its Service", "times");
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
            PodNetworkFixture network, TrafficPattern traffic, int warmUp, int rounds, int millis, BenchmarkReport report)
            throws IOException {
        var direct = new double[rounds];
        var led = new double[rounds];
        var ratios = new double[rounds];
        for (int i = -warmUp; i < rounds; i++) {
            boolean first = i % 2 == 0; // neither is always first
            double one = rate(network, traffic, first, millis);
            double other = rate(network, traffic, !first, millis);
            if (i >= 0) {
                direct[i] = first ? one : other;
                led[i] = first ? other : one;
                ratios[i] = led[i] / direct[i];
            }
        }
        report.row(
                traffic.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                MeasurementSample.of(direct).summary(0),
                MeasurementSample.of(led).summary(0),
                MeasurementSample.of(ratios).summary(2));
    }

    private static double rate(PodNetworkFixture network, TrafficPattern traffic, boolean direct, int millis)
            throws IOException {
        return direct
                ? network.rate(
                        traffic, SampleServices.endpoint(0, 0), SampleServices.TARGET_PORT, millis)
                : network.rate(traffic, SampleServices.address(0), SampleServices.PORT, millis);
    }
}
