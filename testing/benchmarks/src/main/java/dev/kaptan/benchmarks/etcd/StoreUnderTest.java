package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.ClosedLoopLoad;

import java.time.Duration;
import java.util.List;

/**
 * A store under load.
 *
 * @param members none where they were not started by the benchmark
 */
record StoreUnderTest(String name, EtcdChannels channels, StoreOperations calls, List<StoreProcess> members)
        implements AutoCloseable {

    StoreUnderTest {
        members = List.copyOf(members);
    }

    /** A load on it and what that took. */
    interface StoreWorkload {
        ClosedLoopLoad.LoadResult run(StoreUnderTest contestant, Duration time) throws InterruptedException;
    }

    /**
     * @param cpuMicros of all members' CPU time for each call, NaN where that is not known
     */
    record RoundMeasurement(ClosedLoopLoad.LoadResult load, double cpuMicros) {}

    RoundMeasurement measure(StoreWorkload round, Duration time) throws InterruptedException {
        double before = cpuSeconds();
        var load = round.run(this, time);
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
