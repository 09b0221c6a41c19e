package dev.kaptan.benchmarks;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Measured values, of which quantiles are asked. */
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

    /** One figure of each round. */
    public static <T> MeasurementSample of(List<T> rounds, ToDoubleFunction<T> figure) {
        return of(rounds.stream().mapToDouble(figure).toArray());
    }

    /** How many times the figure of the other round the own one is, for rounds run in turn. */
    public static <T> MeasurementSample ofRatios(List<T> own, List<T> others, ToDoubleFunction<T> figure) {
        var ratios = new double[own.size()];
        Arrays.setAll(
                ratios,
                i -> figure.applyAsDouble(own.get(i)) / figure.applyAsDouble(others.get(i)));
        return of(ratios);
    }

    public double median() {
        return quantile(0.5);
    }

    /** The smallest value that at least that share of all values does not exceed. */
    public double quantile(double share) {
        int rank = (int) Math.ceil(share * sorted.length);
        return sorted[Math.clamp(rank - 1, 0, sorted.length - 1)];
    }

    /** Median, and from least to most in brackets. */
    public String summary(int decimals) {
        String format = "%." + decimals + "f";
        return String.format(
                Locale.ROOT,
                format + " [" + format + ".." + format + "]",
                median(),
                sorted[0],
                sorted[sorted.length - 1]);
    }
}
