package dev.kaptan.api.model.quantity;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/**
 * An exact, immutable resource quantity. Two quantities are equal if their numeric values are,
 * regardless of notation.
 */
public final class Quantity implements Comparable<Quantity> {

    public static final Quantity ZERO = new Quantity(BigDecimal.ZERO, Notation.DECIMAL_SI);

    /** The format of a quantity. A sum has the format of its first operand. */
    public enum Notation {
        /** A decimal suffix, as in {@code 250m} or {@code 4k}. */
        DECIMAL_SI,
        /** A binary suffix, as in {@code 64Mi}. */
        BINARY_SI,
        /** A decimal exponent, as in {@code 1e3}. */
        DECIMAL_EXPONENT
    }

    /** The decimal SI suffixes, from nano to exa. */
    static final String[] DECIMAL = {"n", "u", "m", "", "k", "M", "G", "T", "P", "E"};

    static final String[] BINARY = {"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"};
    static final BigDecimal KIBI = BigDecimal.valueOf(1024);
    static final int MAX_SCALE = 9;

    private final BigDecimal amount;
    private final Notation notation;

    /**
     * The parsed text if {@link #toString} must return it unchanged, as upstream does; otherwise
     * empty.
     */
    private final String originalText;

    private Quantity(BigDecimal amount, Notation notation) {
        this(amount, notation, "");
    }

    Quantity(BigDecimal amount, Notation notation, String originalText) {
        this.amount = amount.signum() == 0 ? BigDecimal.ZERO : amount.stripTrailingZeros();
        this.notation = notation;
        this.originalText = originalText;
    }

    /**
     * Parses a quantity such as {@code 250m}, {@code 1.5Gi} or {@code 2e3}. Precision below nano is
     * rounded away from zero.
     *
     * @throws IllegalArgumentException with upstream's message if the text is invalid
     */
    public static Quantity parse(String text) {
        return QuantityLiteral.parse(text);
    }

    public static Quantity of(long amount) {
        return new Quantity(BigDecimal.valueOf(amount), Notation.DECIMAL_SI);
    }

    public Quantity plus(Quantity other) {
        return new Quantity(
                amount.add(other.amount), amount.signum() == 0 ? other.notation : notation);
    }

    public Quantity minus(Quantity other) {
        return new Quantity(amount.subtract(other.amount), notation);
    }

    public int signum() {
        return amount.signum();
    }

    /**
     * Returns the value in whole units, rounded up like upstream's {@code Value()} and clamped to
     * the range of long.
     */
    public long value() {
        return clamp(amount.setScale(0, RoundingMode.UP).toBigInteger());
    }

    /** Returns the value in milli-units, rounded up and clamped to the range of long. */
    public long milliValue() {
        return clamp(amount.scaleByPowerOfTen(3).setScale(0, RoundingMode.UP).toBigInteger());
    }

    private static long clamp(BigInteger number) {
        BigInteger most = BigInteger.valueOf(Long.MAX_VALUE);
        return number.min(most).max(most.negate()).longValue();
    }

    /** Returns this quantity rounded up to whole milli-units. */
    public Quantity roundedToMilli() {
        return amount.scale() <= 3
                ? this
                : new Quantity(amount.setScale(3, RoundingMode.UP), notation);
    }

    /** Returns whether the amount has no fractional part. */
    public boolean isWhole() {
        return amount.scale() <= 0;
    }

    public BigDecimal amount() {
        return amount;
    }

    @Override
    public int compareTo(Quantity other) {
        return amount.compareTo(other.amount);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Quantity quantity && amount.compareTo(quantity.amount) == 0;
    }

    @Override
    public int hashCode() {
        return amount.hashCode();
    }

    /**
     * Returns the canonical form: no fraction and the largest possible suffix. As upstream, some
     * parsed texts that are almost canonical, such as {@code +5} and {@code 1E3}, are returned
     * unchanged.
     */
    @Override
    public String toString() {
        return originalText.isEmpty() ? canonical() : originalText;
    }

    private String canonical() {
        boolean tooSmall = amount.abs().compareTo(KIBI) < 0 || !isWhole();
        return switch (notation) {
            case BINARY_SI -> tooSmall ? decimal() : binary();
            case DECIMAL_SI -> decimal();
            case DECIMAL_EXPONENT -> exponent();
        };
    }

    private String binary() {
        BigInteger number = amount.toBigIntegerExact();
        int steps = 0;
        while (steps < BINARY.length - 1
                && number.signum() != 0
                && number.getLowestSetBit() >= 10) {
            number = number.shiftRight(10);
            steps++;
        }
        return number + BINARY[steps];
    }

    private String decimal() {
        int power = power();
        return amount.scaleByPowerOfTen(-3 * power).toBigInteger() + DECIMAL[power + 3];
    }

    private String exponent() {
        int power = power();
        String digits = amount.scaleByPowerOfTen(-3 * power).toBigInteger().toString();
        return power == 0 ? digits : digits + "e" + 3 * power;
    }

    /**
     * Returns the power of 1000 of the largest suffix that needs no fraction, such as 1 for 4000.
     */
    private int power() {
        if (amount.signum() == 0) {
            return 0;
        }
        int zeros = -amount.scale();
        return Math.min(Math.max(Math.floorDiv(zeros, 3), -3), 6);
    }
}
