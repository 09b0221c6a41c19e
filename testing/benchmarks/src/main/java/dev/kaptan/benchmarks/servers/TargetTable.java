package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** A table that compares Kaptan's results with another server's, and the ratios with targets. */
final class TargetTable {

    /** A bound on Kaptan's result divided by the other server's. */
    record Target(double ratio, boolean isUpperBound) {

        static final Target NONE = atLeast(0);

        static Target atMost(double ratio) {
            return new Target(ratio, true);
        }

        static Target atLeast(double ratio) {
            return new Target(ratio, false);
        }

        String verdict(double measured) {
            if (equals(NONE)) {
                return "";
            }
            boolean met = isUpperBound ? measured <= ratio : measured >= ratio;
            return String.format(
                    Locale.ROOT,
                    "%s %.2f: %s",
                    isUpperBound ? "at most" : "at least",
                    ratio,
                    met ? "met" : "missed");
        }
    }

    private final List<Side> sides;
    private final BenchmarkReport report;

    /** Compares this checkout with one other server. */
    TargetTable(String other) {
        this(List.of(Side.JVM, Side.KUBERNETES), other);
    }

    /** Compares each side with the last one. A single side has no ratio. */
    TargetTable(List<Side> sides) {
        this(sides, sides.getLast().title());
    }

    /** Gives the last side another title. */
    TargetTable(List<Side> sides, String other) {
        this.sides = sides;
        var columns = new ArrayList<>(List.of("Measurement", other));
        sides.subList(0, sides.size() - 1)
                .forEach(side -> columns.addAll(List.of(side.title(), "Ratio", "Target")));
        report = BenchmarkReport.of(columns.toArray(String[]::new));
    }

    <T> void add(
            String what,
            AlternatingRounds<T> rounds,
            ToDoubleFunction<T> metric,
            int decimals,
            Target target) {
        add(what, rounds, metric, decimals, target, target);
    }

    /** Adds a row with a target for each form of the single process. */
    <T> void add(
            String what,
            AlternatingRounds<T> rounds,
            ToDoubleFunction<T> metric,
            int decimals,
            Target onJvm,
            Target ofNative) {
        add(
                what,
                rounds,
                metric,
                decimals,
                side -> side.isServices() ? Target.NONE : side == Side.NATIVE ? ofNative : onJvm);
    }

    /** Adds a row with a target for each side. */
    <T> void add(
            String what,
            AlternatingRounds<T> rounds,
            ToDoubleFunction<T> metric,
            int decimals,
            Function<Side, Target> targets) {
        var cells =
                new ArrayList<>(
                        List.of(
                                what,
                                MeasurementSample.of(rounds.other(), metric).summary(decimals)));
        for (int i = 0; i < sides.size() - 1; i++) {
            var own = rounds.byServer().get(i);
            var ratios = MeasurementSample.ratio(own, rounds.other(), metric);
            var target = targets.apply(sides.get(i));
            cells.add(MeasurementSample.of(own, metric).summary(decimals));
            cells.add(ratios.summary());
            // A target of the JVM form is never a ratio to the native one.
            cells.add(sides.getLast() == Side.NATIVE ? "" : target.verdict(ratios.ofMedians()));
        }
        report.row(cells.toArray());
    }

    BenchmarkReport report() {
        return report;
    }
}
