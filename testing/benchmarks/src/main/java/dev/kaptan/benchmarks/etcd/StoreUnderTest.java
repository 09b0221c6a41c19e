package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.ClosedLoopLoad;

import java.time.Duration;
import java.util.List;

/**
 * A store being benchmarked.
 *
 * @param members its processes; empty if the benchmark did not start them
 */
record StoreUnderTest(
        String name, EtcdChannels channels, StoreOperations calls, List<StoreProcess> members)
        implements AutoCloseable {

    StoreUnderTest {
        members = List.copyOf(members);
    }

    /** A workload that runs against a store for one round. */
    interface StoreWorkload {
        ClosedLoopLoad.LoadResult run(StoreUnderTest store, Duration time)
                throws InterruptedException;
    }

    /**
     * The result of one round.
     *
     * @param cpuMicros the CPU time of all members per call, or NaN if unknown
     */
    record RoundMeasurement(ClosedLoopLoad.LoadResult load, double cpuMicros) {}

    RoundMeasurement measure(StoreWorkload storeWorkload, Duration time)
            throws InterruptedException {
        double before = cpuSeconds();
        var load = storeWorkload.run(this, time);
        double calls = load.perSecond() * time.toNanos() / 1e9;
        return new RoundMeasurement(load, (cpuSeconds() - before) * 1e6 / calls);
    }

    private double cpuSeconds() {
        return members.isEmpty()
                ? Double.NaN
                : members.stream().mapToDouble(each -> each.usage().cpuSeconds()).sum();
    }

    @Override
    public void close() {
        channels.close();
        members.forEach(StoreProcess::close);
    }
}
