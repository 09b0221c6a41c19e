package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;

import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** A table that compares Kaptan's results with another server's, and the ratios with targets. */
final class TargetTable {

    /** A bound on Kaptan's result divided by the other server's. */
    record Target(double ratio, boolean isUpperBound) {

        static Target atMost(double ratio) {
            return new Target(ratio, true);
        }

        static Target atLeast(double ratio) {
            return new Target(ratio, false);
        }

        String verdict(double measured) {
            boolean met = isUpperBound ? measured <= ratio : measured >= ratio;
            return String.format(
                    Locale.ROOT,
                    "%s %.2f: %s",
                    isUpperBound ? "at most" : "at least",
                    ratio,
                    met ? "met" : "missed");
        }
    }

    private final BenchmarkReport report;

    TargetTable(String other) {
        report = BenchmarkReport.of("Measurement", other, "Kaptan", "Ratio", "Target");
    }

    <T> void add(
            String what,
            AlternatingRounds<T> rounds,
            ToDoubleFunction<T> metric,
            int decimals,
            Target target) {
        var ratios = MeasurementSample.ratio(rounds.own(), rounds.other(), metric);
        report.row(
                what,
                MeasurementSample.of(rounds.other(), metric).summary(decimals),
                MeasurementSample.of(rounds.own(), metric).summary(decimals),
                ratios.summary(),
                target.verdict(ratios.ofMedians()));
    }

    BenchmarkReport report() {
        return report;
    }
}
