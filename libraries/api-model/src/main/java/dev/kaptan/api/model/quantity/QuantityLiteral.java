package dev.kaptan.api.model.quantity;

import dev.kaptan.api.model.quantity.Quantity.Notation;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed parts of a quantity string. Extreme exponents are never expanded into digits, which
 * could take gigabytes.
 *
 * @param whole the digits before the decimal point, without leading zeros
 * @param fraction the digits after the decimal point
 * @param suffix a unit, or an exponent such as {@code e3}
 */
record QuantityLiteral(
        String text, boolean negative, String whole, String fraction, String suffix) {

    private static final String FORMAT =
            "quantities must match the regular expression"
                    + " '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

    private static final Pattern SYNTAX =
            Pattern.compile(
                    "([+-]?+)0*+([0-9]*+)(?:\\.([0-9]*+))?+([eEinumkKMGTP]*+[-+]?+[0-9]*+)");

    /** The maximum number of digits kept in a quantity. Larger amounts are capped. */
    private static final int MAX_DIGITS = 100;

    private static final int MAX_EXPONENT = 100_000_000;
    private static final BigDecimal MAX_VALUE = BigDecimal.valueOf(Long.MAX_VALUE);

    /** The maximum number of digits for which upstream preserves a quantity's original text. */
    private static final int MAX_PRESERVED_DIGITS = 18;

    static Quantity parse(String text) {
        Matcher matcher = SYNTAX.matcher(text);
        if (text.isEmpty() || !matcher.matches()) {
            throw new IllegalArgumentException(FORMAT);
        }
        String fraction = matcher.group(3);
        return new QuantityLiteral(
                        text,
                        matcher.group(1).equals("-"),
                        matcher.group(2),
                        fraction == null ? "" : fraction,
                        matcher.group(4))
                .quantity();
    }

    private Quantity quantity() {
        int binary = Arrays.asList(Quantity.BINARY).indexOf(suffix);
        if (binary > 0) {
            BigDecimal amount = number().multiply(Quantity.KIBI.pow(binary));
            return quantity(amount.min(MAX_VALUE), Notation.BINARY_SI, binary);
        }
        int decimal = Arrays.asList(Quantity.DECIMAL).indexOf(suffix);
        if (decimal >= 0) {
            int exponent = 3 * (decimal - 3);
            return quantity(number().scaleByPowerOfTen(exponent), Notation.DECIMAL_SI, exponent);
        }
        int exponent = exponent();
        return quantity(number().scaleByPowerOfTen(exponent), Notation.DECIMAL_EXPONENT, exponent);
    }

    /** Parses the suffix as a decimal exponent, clamped to {@link #MAX_EXPONENT}. */
    private int exponent() {
        try {
            if (suffix.startsWith("e") || suffix.startsWith("E")) {
                long exponent = Long.parseLong(suffix.substring(1));
                return Math.clamp(exponent, -MAX_EXPONENT, MAX_EXPONENT);
            }
        } catch (NumberFormatException e) {
            // Report the same error as for any other invalid suffix.
        }
        throw new IllegalArgumentException("unable to parse quantity's suffix");
    }

    /**
     * Returns the number without sign or suffix, rounded up to at most {@link #MAX_DIGITS} digits.
     */
    private BigDecimal number() {
        String digits = whole + fraction;
        if (digits.length() <= MAX_DIGITS) {
            return new BigDecimal("0" + digits).movePointLeft(fraction.length());
        }
        boolean more = digits.chars().skip(MAX_DIGITS).anyMatch(digit -> digit != '0');
        return new BigDecimal(digits.substring(0, MAX_DIGITS) + (more ? "1" : "0"))
                .scaleByPowerOfTen(whole.length() - MAX_DIGITS - 1);
    }

    private Quantity quantity(BigDecimal amount, Notation notation, int exponent) {
        BigDecimal bounded = negative ? bounded(amount).negate() : bounded(amount);
        boolean kept =
                notation == Notation.BINARY_SI
                        ? isCanonicalBinary(exponent)
                        : isCanonicalDecimal(exponent);
        return new Quantity(bounded, notation, kept ? text : "");
    }

    private static BigDecimal bounded(BigDecimal amount) {
        long digits = (long) amount.precision() - amount.scale();
        if (amount.signum() == 0) {
            return BigDecimal.ZERO;
        }
        if (digits > MAX_DIGITS) {
            return MAX_VALUE;
        }
        if (digits < -Quantity.MAX_SCALE) {
            return BigDecimal.valueOf(1, Quantity.MAX_SCALE);
        }
        return amount.scale() > Quantity.MAX_SCALE
                ? amount.setScale(Quantity.MAX_SCALE, RoundingMode.UP)
                : amount;
    }

    /** Returns whether upstream considers the text canonical, meaning that no larger unit fits. */
    private boolean isCanonicalDecimal(int exponent) {
        int scale = exponent - fraction.length();
        return !whole.isEmpty()
                && whole.length() + fraction.length() <= MAX_PRESERVED_DIGITS
                && scale >= -Quantity.MAX_SCALE
                && scale % 3 == 0
                && !(whole + fraction).endsWith("000");
    }

    private boolean isCanonicalBinary(int unit) {
        return !whole.isEmpty()
                && fraction.isEmpty()
                && whole.length() + 3 * unit < 15
                && Long.parseLong(whole) % 8 != 0;
    }
}
