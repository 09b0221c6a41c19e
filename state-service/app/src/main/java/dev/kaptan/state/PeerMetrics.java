package dev.kaptan.state;

import dev.kaptan.state.log.PeerTrafficStats;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Peer network metrics under etcd's names. Byte counts are totals over all peers. */
record PeerMetrics(PeerTrafficStats traffic) implements MeterBinder {

    /** etcd's label for the destination member. */
    private static final String TO = "To";

    /** etcd's histogram buckets for round-trip times. */
    private static final Duration[] BUCKETS =
            EtcdMetrics.exponentialBuckets(Duration.ofNanos(100_000), 16);

    @Override
    public void bindTo(MeterRegistry registry) {
        FunctionCounter.builder(
                        "etcd_network_peer_received_bytes",
                        traffic,
                        PeerTrafficStats::receivedBytes)
                .description("bytes received from peers")
                .register(registry);
        FunctionCounter.builder(
                        "etcd_network_peer_sent_bytes", traffic, PeerTrafficStats::sentBytes)
                .description("bytes sent to peers")
                .register(registry);
        traffic.onProbe(new ProbeMetrics(registry));
    }

    /** Records the results of peer probes as metrics, labeled by peer. */
    private record ProbeMetrics(MeterRegistry registry) implements PeerTrafficStats.ProbeListener {

        @Override
        public void onSuccess(long member, long nanos) {
            Timer.builder("etcd_network_peer_round_trip_time")
                    .description("round-trip time of the periodic peer probe")
                    .tag(TO, Long.toHexString(member))
                    .serviceLevelObjectives(BUCKETS)
                    .register(registry)
                    .record(nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public void onFailure(long member) {
            Counter.builder("etcd_network_peer_sent_failures")
                    .description("peer probes that got no response")
                    .tag(TO, Long.toHexString(member))
                    .register(registry)
                    .increment();
        }
    }
}
