package dev.kaptan.benchmarks;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** A set of measured values from which quantiles are computed. */
public final class MeasurementSample {

    private final double[] sorted;

    private MeasurementSample(double[] values) {
        this.sorted = values.clone();
        Arrays.sort(sorted);
    }

    public static MeasurementSample of(double... values) {
        if (values.length == 0) {
            throw new IllegalArgumentException("nothing was measured");
        }
        return new MeasurementSample(values);
    }

    /** Creates a sample with one metric from each round. */
    public static <T> MeasurementSample of(List<T> rounds, ToDoubleFunction<T> metric) {
        return of(rounds.stream().mapToDouble(metric).toArray());
    }

    /**
     * How two series of paired rounds compare.
     *
     * @param ofMedians the quotient of the two medians, which a reader can check
     * @param ofPairs the quotient of each pair
     */
    public record Ratio(double ofMedians, MeasurementSample ofPairs) {

        /** Returns the quotient, followed by the range of the pairs if there are several. */
        public String summary() {
            return ofPairs.withRange(ofMedians, 2);
        }
    }

    public static <T> Ratio ratio(List<T> own, List<T> others, ToDoubleFunction<T> metric) {
        var ratios = new double[own.size()];
        Arrays.setAll(
                ratios,
                i -> metric.applyAsDouble(own.get(i)) / metric.applyAsDouble(others.get(i)));
        return new Ratio(of(own, metric).median() / of(others, metric).median(), of(ratios));
    }

    public double median() {
        return quantile(0.5);
    }

    /** Returns the nearest-rank quantile, such as the 99th percentile for a share of 0.99. */
    public double quantile(double share) {
        int rank = (int) Math.ceil(share * sorted.length);
        return sorted[Math.clamp(rank - 1, 0, sorted.length - 1)];
    }

    /** Returns the median, followed by the range in brackets if there are several values. */
    public String summary(int decimals) {
        return withRange(median(), decimals);
    }

    /** Returns {@code -} for NaN, which stands for a value that a server does not have. */
    private String withRange(double value, int decimals) {
        if (Double.isNaN(value)) {
            return "-";
        }
        String format = "%." + decimals + "f";
        return String.format(
                Locale.ROOT,
                sorted.length == 1 ? format : format + " [" + format + ".." + format + "]",
                value,
                sorted[0],
                sorted[sorted.length - 1]);
    }
}
