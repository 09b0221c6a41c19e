package dev.kaptan.cel.program;

/**
 * The least and the most of something: costs, or sizes of values. Unsigned 64-bit numbers that stop
 * at the largest one instead of wrapping around, as upstream's estimates do.
 */
record CostRange(long least, long most) {

    private static final long MAX = -1;

    static final CostRange UNKNOWN = new CostRange(0, MAX);
    static final CostRange ZERO = of(0);
    static final CostRange ONE = of(1);

    static CostRange of(long exact) {
        return new CostRange(exact, exact);
    }

    CostRange plus(CostRange other) {
        return new CostRange(add(least, other.least), add(most, other.most));
    }

    CostRange times(CostRange other) {
        return new CostRange(multiply(least, other.least), multiply(most, other.most));
    }

    /** The product with a factor, rounded up. */
    CostRange times(double factor) {
        return new CostRange(scale(least, factor), scale(most, factor));
    }

    /** The smallest range that holds both. */
    CostRange union(CostRange other) {
        return new CostRange(
                Long.compareUnsigned(least, other.least) < 0 ? least : other.least,
                Long.compareUnsigned(most, other.most) > 0 ? most : other.most);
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
