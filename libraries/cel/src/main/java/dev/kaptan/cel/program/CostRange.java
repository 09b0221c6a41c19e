package dev.kaptan.cel.program;

/**
 * A minimum and maximum cost or size. Both are unsigned 64-bit numbers that saturate instead of
 * overflowing, as in upstream's estimates.
 */
record CostRange(long min, long max) {

    private static final long MAX = -1;

    static final CostRange UNKNOWN = new CostRange(0, MAX);
    static final CostRange ZERO = of(0);
    static final CostRange ONE = of(1);

    static CostRange of(long exact) {
        return new CostRange(exact, exact);
    }

    CostRange plus(CostRange other) {
        return new CostRange(add(min, other.min), add(max, other.max));
    }

    CostRange times(CostRange other) {
        return new CostRange(multiply(min, other.min), multiply(max, other.max));
    }

    /** Multiplies by a factor and rounds up. */
    CostRange times(double factor) {
        return new CostRange(scale(min, factor), scale(max, factor));
    }

    /** Returns the smallest range that contains both. */
    CostRange union(CostRange other) {
        return new CostRange(
                Long.compareUnsigned(min, other.min) < 0 ? min : other.min,
                Long.compareUnsigned(max, other.max) > 0 ? max : other.max);
    }

    static long add(long one, long other) {
        long sum = one + other;
        return Long.compareUnsigned(sum, one) < 0 ? MAX : sum;
    }

    static long multiply(long one, long other) {
        return Math.unsignedMultiplyHigh(one, other) != 0 ? MAX : one * other;
    }

    private static long scale(long number, double factor) {
        double product = Math.ceil(toDouble(number) * factor);
        if (product >= 0x1p64) {
            return MAX;
        }
        return product < 0x1p63 ? (long) product : (long) (product - 0x1p63) + Long.MIN_VALUE;
    }

    static double toDouble(long unsigned) {
        return unsigned >= 0 ? unsigned : (unsigned >>> 1) * 2.0;
    }
}
