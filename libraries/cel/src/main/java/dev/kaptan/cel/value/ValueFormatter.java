package dev.kaptan.cel.value;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Formats CEL values as Go does. */
public final class ValueFormatter {

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss");

    /** The decimal exponent from which a double is written in scientific notation. */
    private static final int EXPONENT_THRESHOLD = 6;

    private ValueFormatter() {}

    /** Formats a scalar as {@code string()} does, and other values in a readable form. */
    public static String of(Object value) {
        return switch (value) {
            case Double number -> of(number.doubleValue());
            case Duration duration -> of(duration);
            case OffsetDateTime time -> of(time);
            case TypeValue type -> type.name();
            default -> value.toString();
        };
    }

    /** Formats the shortest representation that round-trips, like Go's {@code %g}. */
    public static String of(double number) {
        if (Double.isNaN(number)) {
            return "NaN";
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "+Inf" : "-Inf";
        }
        String sign = Double.doubleToRawLongBits(number) < 0 ? "-" : "";
        if (number == 0) {
            return sign + "0";
        }
        var exact = new BigDecimal(Double.toString(Math.abs(number))).stripTrailingZeros();
        String digits = exact.unscaledValue().toString();
        int exponent = digits.length() - exact.scale() - 1;
        return exponent >= -4 && exponent < EXPONENT_THRESHOLD
                ? sign + exact.toPlainString()
                : sign + scientific(digits, exponent);
    }

    private static String scientific(String digits, int exponent) {
        String fraction = digits.length() == 1 ? "" : "." + digits.substring(1);
        String power = Math.abs(exponent) < 10 ? "0" + Math.abs(exponent) : "" + Math.abs(exponent);
        return digits.charAt(0) + fraction + "e" + (exponent < 0 ? "-" : "+") + power;
    }

    /** Formats a duration in seconds, such as {@code 5400s} or {@code 1.5s}. */
    public static String of(Duration duration) {
        var seconds = BigDecimal.valueOf(duration.getSeconds());
        var exact = seconds.add(BigDecimal.valueOf(duration.getNano(), 9));
        return (exact.signum() == 0 ? "0" : exact.stripTrailingZeros().toPlainString()) + "s";
    }

    /** Formats as RFC 3339, with as many decimals as needed and the original offset. */
    public static String of(OffsetDateTime time) {
        String decimals = "";
        if (time.getNano() != 0) {
            decimals = "." + String.format("%09d", time.getNano()).replaceAll("0+$", "");
        }
        String zone = time.getOffset().equals(ZoneOffset.UTC) ? "Z" : time.getOffset().getId();
        return SECONDS.format(time) + decimals + zone;
    }
}
