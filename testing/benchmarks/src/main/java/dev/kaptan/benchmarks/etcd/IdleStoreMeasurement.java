package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Measures the memory and CPU usage of idle stores that hold many keys, and their restart time
 * after a kill.
 */
final class IdleStoreMeasurement {

    private static final Duration IDLE_PERIOD = Duration.ofMinutes(1);
    private static final int RESTARTS = 3;

    private final int keys;
    private final Duration settling;
    private final BenchmarkReport report =
            BenchmarkReport.of(
                    "Store",
                    "Keys",
                    "Resident, MB",
                    "Peak resident, MB",
                    "Idle CPU, % of a core",
                    "Restart, s",
                    "Resident after restart, MB");

    /**
     * Creates a measurement that fills each store, then waits for {@code settling} before
     * measuring.
     */
    IdleStoreMeasurement(int keys, Duration settling) {
        this.keys = keys;
        this.settling = settling;
    }

    BenchmarkReport run(List<StoreUnderTest> storesUnderTest)
            throws IOException, InterruptedException {
        for (var underTest : storesUnderTest) {
            underTest.calls().clear();
            ClosedLoopLoad.times(keys, 64, underTest.calls()::fill);
        }
        Thread.sleep(settling);
        for (var underTest : storesUnderTest) {
            measure(underTest, underTest.members().getFirst());
        }
        return report;
    }

    private void measure(StoreUnderTest underTest, StoreProcess process)
            throws IOException, InterruptedException {
        var usage = process.usage();
        double before = usage.cpuSeconds();
        Thread.sleep(IDLE_PERIOD);
        double cpu = (usage.cpuSeconds() - before) / IDLE_PERIOD.toSeconds() * 100;
        long resident = usage.residentMegabytes();
        long most = usage.peakResidentMegabytes();
        var seconds = new double[RESTARTS];
        for (int i = 0; i < RESTARTS; i++) {
            seconds[i] = process.restart().toMillis() / 1e3;
        }
        report.row(
                underTest.name(),
                keys,
                resident,
                most,
                String.format(Locale.ROOT, "%.2f", cpu),
                MeasurementSample.of(seconds).summary(2),
                process.usage().residentMegabytes());
    }
}
