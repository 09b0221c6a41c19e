package dev.kaptan.api.model.quantity;

import dev.kaptan.api.model.quantity.Quantity.Notation;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a quantity in its parts. Never writes out the digits of an amount that is far too
 * large or too small: a few characters could ask for gigabytes.
 *
 * @param whole digits before the point, without leading zeros
 * @param fraction digits behind the point
 * @param suffix a unit, or an exponent such as {@code e3}
 */
record QuantityLiteral(String text, boolean negative, String whole, String fraction, String suffix) {

    private static final String FORMAT =
            "quantities must match the regular expression"
                    + " '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

    private static final Pattern SYNTAX =
            Pattern.compile(
                    "([+-]?+)0*+([0-9]*+)(?:\\.([0-9]*+))?+([eEinumkKMGTP]*+[-+]?+[0-9]*+)");

    /** More digits are never kept; larger amounts are capped. */
    private static final int MOST_DIGITS = 100;

    private static final int LARGEST_EXPONENT = 100_000_000;
    private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE);

    /** Upstream writes longer numbers anew, since they may not fit into 64 bits. */
    private static final int MOST_DIGITS_KEPT = 18;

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
            return quantity(amount.min(LARGEST), Notation.BINARY_SI, binary);
        }
        int decimal = Arrays.asList(Quantity.DECIMAL).indexOf(suffix);
        if (decimal >= 0) {
            int exponent = 3 * (decimal - 3);
            return quantity(number().scaleByPowerOfTen(exponent), Notation.DECIMAL_SI, exponent);
        }
        int exponent = exponent();
        return quantity(number().scaleByPowerOfTen(exponent), Notation.DECIMAL_EXPONENT, exponent);
    }

    /** Beyond {@link #LARGEST_EXPONENT} any amount that fits into a request is capped alike. */
    private int exponent() {
        try {
            if (suffix.startsWith("e") || suffix.startsWith("E")) {
                long exponent = Long.parseLong(suffix.substring(1));
                return Math.clamp(exponent, -LARGEST_EXPONENT, LARGEST_EXPONENT);
            }
        } catch (NumberFormatException e) {
            // The same answer as for any other suffix that is none.
        }
        throw new IllegalArgumentException("unable to parse quantity's suffix");
    }

    /** Without its sign. What lies behind the digits that are kept rounds up. */
    private BigDecimal number() {
        String digits = whole + fraction;
        if (digits.length() <= MOST_DIGITS) {
            return new BigDecimal("0" + digits).movePointLeft(fraction.length());
        }
        boolean more = digits.chars().skip(MOST_DIGITS).anyMatch(digit -> digit != '0');
        return new BigDecimal(digits.substring(0, MOST_DIGITS) + (more ? "1" : "0"))
                .scaleByPowerOfTen(whole.length() - MOST_DIGITS - 1);
    }

    private Quantity quantity(BigDecimal amount, Notation notation, int exponent) {
        BigDecimal bounded = negative ? bounded(amount).negate() : bounded(amount);
        boolean kept =
                notation == Notation.BINARY_SI ? isKeptBinary(exponent) : isKeptDecimal(exponent);
        return new Quantity(bounded, notation, kept ? text : "");
    }

    private static BigDecimal bounded(BigDecimal amount) {
        long digits = (long) amount.precision() - amount.scale();
        if (amount.signum() == 0) {
            return BigDecimal.ZERO;
        }
        if (digits > MOST_DIGITS) {
            return LARGEST;
        }
        if (digits < -Quantity.FINEST) {
            return BigDecimal.valueOf(1, Quantity.FINEST);
        }
        return amount.scale() > Quantity.FINEST
                ? amount.setScale(Quantity.FINEST, RoundingMode.UP)
                : amount;
    }

    /** Whether upstream takes the text for canonical: no greater unit would do. */
    private boolean isKeptDecimal(int exponent) {
        int scale = exponent - fraction.length();
        return !whole.isEmpty()
                && whole.length() + fraction.length() <= MOST_DIGITS_KEPT
                && scale >= -Quantity.FINEST
                && scale % 3 == 0
                && !(whole + fraction).endsWith("000");
    }

    private boolean isKeptBinary(int unit) {
        return !whole.isEmpty()
                && fraction.isEmpty()
                && whole.length() + 3 * unit < 15
                && Long.parseLong(whole) % 8 != 0;
    }
}
