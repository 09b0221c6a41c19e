package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.Arguments;
import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.Report;
import dev.kaptan.benchmarks.Sample;

import java.io.IOException;
import java.util.Locale;

/** Traffic from Pod to Pod through the Service's address, in turn with the Pod's own. */
public final class ServiceTraffic implements Benchmark {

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
    public Report run(Arguments arguments) throws Exception {
        var services = new SampleServices(arguments.number("services", 1_000));
        int rounds = arguments.number("rounds", 9);
        int warmUp = arguments.number("warm-up", 2);
        int millis = arguments.number("millis", 1_000);
        var report = Report.of("per second", "by the Pod's address", "by its Service", "times");
        try (var api = ServiceApi.of(services);
                var network = new PodNetwork();
                var proxy = new RunningProxy(api.url(), network.host())) {
            proxy.start();
            network.host().await(SampleServices.address(0) + " ");
            for (var traffic : Traffic.values()) {
                measure(network, traffic, warmUp, rounds, millis, report);
            }
        }
        return report;
    }

    private static void measure(
            PodNetwork network, Traffic traffic, int warmUp, int rounds, int millis, Report report)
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
                Sample.of(direct).summary(0),
                Sample.of(led).summary(0),
                Sample.of(ratios).summary(2));
    }

    private static double rate(PodNetwork network, Traffic traffic, boolean direct, int millis)
            throws IOException {
        return direct
                ? network.rate(
                        traffic, SampleServices.endpoint(0, 0), SampleServices.TARGET_PORT, millis)
                : network.rate(traffic, SampleServices.address(0), SampleServices.PORT, millis);
    }
}
