package dev.kaptan.network.proxy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.util.stream.IntStream;

/** The service proxy's metrics, with the same names and histogram buckets as kube-proxy's. */
final class ProxyMetrics {

    private static final int BUCKETS = 15;

    private ProxyMetrics() {}

    static Timer syncDuration(MeterRegistry registry) {
        return Timer.builder("kubeproxy.sync.proxy.rules.duration")
                .description("Time to sync the kernel's rules with Services and NetworkPolicies")
                .serviceLevelObjectives(
                        IntStream.range(0, BUCKETS)
                                .mapToObj(power -> Duration.ofMillis(1L << power))
                                .toArray(Duration[]::new))
                .register(registry);
    }
}
