package dev.kaptan.benchmarks;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** A set of measured values from which quantiles are computed. */
public final class MeasurementSample {

    private final double[] sorted;

    /** Replaces the median of a sample of ratios. */
    private @Nullable Double ratioOfMedians;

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
     * Returns the ratios of paired rounds. Its median is the quotient of the two medians, so that a
     * reader can check it.
     */
    public static <T> MeasurementSample ofRatios(
            List<T> own, List<T> others, ToDoubleFunction<T> metric) {
        var ratios = new double[own.size()];
        Arrays.setAll(
                ratios,
                i -> metric.applyAsDouble(own.get(i)) / metric.applyAsDouble(others.get(i)));
        var sample = of(ratios);
        sample.ratioOfMedians = of(own, metric).median() / of(others, metric).median();
        return sample;
    }

    public double median() {
        return ratioOfMedians == null ? quantile(0.5) : ratioOfMedians;
    }

    /** Returns the nearest-rank quantile, such as the 99th percentile for a share of 0.99. */
    public double quantile(double share) {
        int rank = (int) Math.ceil(share * sorted.length);
        return sorted[Math.clamp(rank - 1, 0, sorted.length - 1)];
    }

    /** Returns the median, followed by the range in brackets if there are several values. */
    public String summary(int decimals) {
        String format = "%." + decimals + "f";
        return String.format(
                Locale.ROOT,
                sorted.length == 1 ? format : format + " [" + format + ".." + format + "]",
                median(),
                sorted[0],
                sorted[sorted.length - 1]);
    }
}
