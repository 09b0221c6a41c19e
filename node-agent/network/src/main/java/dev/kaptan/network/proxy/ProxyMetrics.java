package dev.kaptan.network.proxy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.util.stream.IntStream;

/** Figures under the names of kube-proxy's, with its buckets: from 1 ms, each twice the last. */
final class ProxyMetrics {

    private static final int BUCKETS = 15;

    private ProxyMetrics() {}

    static Timer writes(MeterRegistry registry) {
        return Timer.builder("kubeproxy.sync.proxy.rules.duration")
                .description("Time to bring the kernel's rules in line with Services and policies")
                .serviceLevelObjectives(
                        IntStream.range(0, BUCKETS)
                                .mapToObj(power -> Duration.ofMillis(1L << power))
                                .toArray(Duration[]::new))
                .register(registry);
    }
}
