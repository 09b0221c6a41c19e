package dev.kaptan.cel.value;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Values as text, as Go writes them. */
public final class ValueFormatter {

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss");

    /** Numbers from this power of ten on are written with an exponent. */
    private static final int MOST_PLAIN = 6;

    private ValueFormatter() {}

    /** A scalar as {@code string()} converts it; other values in some readable form. */
    public static String of(Object value) {
        return switch (value) {
            case Double number -> of(number.doubleValue());
            case Duration duration -> of(duration);
            case OffsetDateTime time -> of(time);
            case TypeValue type -> type.name();
            default -> value.toString();
        };
    }

    /** The shortest digits that give the number back, as Go's format {@code %g}. */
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
        return exponent >= -4 && exponent < MOST_PLAIN
                ? sign + exact.toPlainString()
                : sign + scientific(digits, exponent);
    }

    private static String scientific(String digits, int exponent) {
        String fraction = digits.length() == 1 ? "" : "." + digits.substring(1);
        String power = Math.abs(exponent) < 10 ? "0" + Math.abs(exponent) : "" + Math.abs(exponent);
        return digits.charAt(0) + fraction + "e" + (exponent < 0 ? "-" : "+") + power;
    }

    /** Seconds with as many decimals as needed: {@code 5400s}, {@code 1.5s}. */
    public static String of(Duration duration) {
        var seconds = BigDecimal.valueOf(duration.getSeconds());
        var exact = seconds.add(BigDecimal.valueOf(duration.getNano(), 9));
        return (exact.signum() == 0 ? "0" : exact.stripTrailingZeros().toPlainString()) + "s";
    }

    /** RFC 3339 with as many decimals as needed and the offset that was given. */
    public static String of(OffsetDateTime time) {
        String decimals = "";
        if (time.getNano() != 0) {
            decimals = "." + String.format("%09d", time.getNano()).replaceAll("0+$", "");
        }
        String zone = time.getOffset().equals(ZoneOffset.UTC) ? "Z" : time.getOffset().getId();
        return SECONDS.format(time) + decimals + zone;
    }
}
