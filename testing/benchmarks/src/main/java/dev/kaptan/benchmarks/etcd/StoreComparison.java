package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures one or two stores in alternating rounds, so that background load affects both equally.
 * Reports each store's median over the rounds, and the ratio of the two medians.
 */
final class StoreComparison {

    private final List<StoreUnderTest> stores;
    private final int rounds;
    private final Duration time;
    private final BenchmarkReport report;

    StoreComparison(List<StoreUnderTest> stores, int rounds, Duration time) {
        this.stores = List.copyOf(stores);
        this.rounds = rounds;
        this.time = time;
        this.report = BenchmarkReport.of(columns().toArray(String[]::new));
    }

    BenchmarkReport report() {
        return report;
    }

    private List<String> columns() {
        var columns = new ArrayList<>(List.of("Operation", "Clients"));
        addColumns("%s, per second", columns);
        if (stores.size() > 1) {
            columns.add("Ratio");
        }
        addColumns("%s, p50 / p99, ms", columns);
        addColumns("%s, server CPU, us per call", columns);
        return columns;
    }

    private void addColumns(String format, List<String> columns) {
        stores.forEach(each -> columns.add(format.formatted(each.name())));
    }

    void compare(String what, int clients, StoreUnderTest.StoreWorkload round)
            throws InterruptedException {
        var measured = new ArrayList<List<StoreUnderTest.RoundMeasurement>>();
        stores.forEach(each -> measured.add(new ArrayList<>()));
        for (int i = 0; i < rounds; i++) {
            for (int j = 0; j < stores.size(); j++) {
                // Alternate which store runs first, because the other must share the disk with its
                // unflushed writes.
                int index = (i + j) % stores.size();
                measured.get(index).add(stores.get(index).measure(round, time));
            }
        }
        row(what, clients, measured);
    }

    private void row(
            String what, int clients, List<List<StoreUnderTest.RoundMeasurement>> measured) {
        var cells = new ArrayList<Object>(List.of(what, clients));
        measured.forEach(each -> cells.add(rounded(median(each, one -> one.load().perSecond()))));
        if (stores.size() > 1) {
            cells.add(ratios(measured.getFirst(), measured.getLast()));
        }
        measured.forEach(each ->
                cells.add(
                        latency(
                                median(each, one -> one.load().p50Millis()),
                                median(each, one -> one.load().p99Millis()))));
        measured.forEach(each ->
                cells.add(rounded(median(each, StoreUnderTest.RoundMeasurement::cpuMicros))));
        report.row(cells.toArray());
        System.err.println(cells.stream().map(Object::toString).collect(Collectors.joining(" | ")));
    }

    /** Returns the ratio of the two stores' median throughput, with its range over all rounds. */
    private static String ratios(
            List<StoreUnderTest.RoundMeasurement> first,
            List<StoreUnderTest.RoundMeasurement> second) {
        ToDoubleFunction<StoreUnderTest.RoundMeasurement> rate = one -> one.load().perSecond();
        var each =
                IntStream.range(0, first.size())
                        .mapToDouble(i ->
                                rate.applyAsDouble(first.get(i))
                                        / rate.applyAsDouble(second.get(i)))
                        .sorted()
                        .toArray();
        return String.format(
                Locale.ROOT,
                "%.2f [%.2f..%.2f]",
                median(first, rate) / median(second, rate),
                each[0],
                each[each.length - 1]);
    }

    private static double median(
            List<StoreUnderTest.RoundMeasurement> all,
            ToDoubleFunction<StoreUnderTest.RoundMeasurement> what) {
        return MeasurementSample.of(all.stream().mapToDouble(what).toArray()).median();
    }

    private static String latency(double p50, double p99) {
        return String.format(Locale.ROOT, "%.2f / %.2f", p50, p99);
    }

    private static String rounded(double value) {
        return MeasurementSample.of(value).summary(0);
    }
}
