package dev.kaptan.cel.library;

import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.TypeValue;
import dev.kaptan.cel.value.UInt;
import dev.kaptan.cel.value.ValueFormatter;
import dev.kaptan.helpers.GoStrings;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.helpers.time.GoTimestamps;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Pattern;

/** The CEL type conversion functions. */
final class ConversionFunctions {
    /**
     * The maximum input length for {@code duration()}. It is needed because the call's CEL cost is
     * constant.
     */
    private static final int MAX_DURATION_LENGTH = 100;

    private static final double TWO_TO_64 = 0x1p64;
    private static final Pattern INTEGER = Pattern.compile("[+-]?[0-9]+");
    private static final Pattern GO_FLOAT =
            Pattern.compile(
                    "[+-]?([0-9]+(_?[0-9])*\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]+)?"
                        + "|[+-]?0[xX]([0-9a-fA-F]+\\.?[0-9a-fA-F]*|\\.[0-9a-fA-F]+)[pP][+-]?[0-9]+");

    private ConversionFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.add("dyn", (in, budget) -> in[0]);
        library.add("type", (in, budget) -> TypeValue.of(in[0]));
        library.add("int", (in, budget) -> toInt(in[0]));
        library.add("uint", (in, budget) -> toUInt(in[0]));
        library.add("double", (in, budget) -> toDouble(in[0]));
        library.add(
                "string", (in, budget) -> toText(in[0]), "(net.IP) string", "(net.CIDR) string");
        library.add(
                "bytes",
                (in, budget) ->
                        in[0] instanceof BytesValue ? in[0] : BytesValue.of((String) in[0]));
        library.add(
                "bool", (in, budget) -> in[0] instanceof Boolean ? in[0] : toBool((String) in[0]));
        library.add("duration", (in, budget) -> toDuration(in[0]));
        library.add("timestamp", (in, budget) -> toTimestamp(in[0]));
    }

    private static Object toInt(Object value) {
        return switch (value) {
            case Long number -> number;
            case UInt number when number.bits() >= 0 -> number.bits();
            case Double number when number > -0x1p63 && number < 0x1p63 -> number.longValue();
            case UInt number -> throw CelException.integerOverflow();
            case Double number -> throw CelException.integerOverflow();
            case OffsetDateTime time -> time.toEpochSecond();
            case Duration duration -> duration.toNanos();
            default -> integer((String) value);
        };
    }

    private static Long integer(String text) {
        if (INTEGER.matcher(text).matches()) {
            try {
                return Long.parseLong(text);
            } catch (NumberFormatException malformed) {
                throw CelException.conversion("string", "int");
            }
        }
        throw CelException.conversion("string", "int");
    }

    private static Object toUInt(Object value) {
        return switch (value) {
            case UInt number -> number;
            case Long number when number >= 0 -> new UInt(number);
            case Double number when number >= 0 && number < TWO_TO_64 ->
                    new UInt(new BigDecimal(number).toBigInteger().longValue());
            case Long number -> throw CelException.unsignedOverflow();
            case Double number -> throw CelException.unsignedOverflow();
            default -> {
                try {
                    yield new UInt(Long.parseUnsignedLong((String) value));
                } catch (NumberFormatException malformed) {
                    throw CelException.conversion("string", "uint");
                }
            }
        };
    }

    private static Object toDouble(Object value) {
        return switch (value) {
            case Double number -> number;
            case Long number -> (double) number;
            case UInt number -> number.toDouble();
            default -> decimal((String) value);
        };
    }

    private static Double decimal(String text) {
        switch (text.toLowerCase(Locale.ROOT)) {
            case "nan" -> {
                return Double.NaN;
            }
            case "inf", "+inf", "infinity", "+infinity" -> {
                return Double.POSITIVE_INFINITY;
            }
            case "-inf", "-infinity" -> {
                return Double.NEGATIVE_INFINITY;
            }
            default -> {
                double number =
                        GO_FLOAT.matcher(text).matches() ? Double.parseDouble(text) : 1 / 0.0;
                if (Double.isInfinite(number)) {
                    throw CelException.conversion("string", "double");
                }
                return number;
            }
        }
    }

    private static Object toText(Object value) {
        return switch (value) {
            case String text -> text;
            case BytesValue bytes -> bytes.decode();
            case Boolean truth -> ValueFormatter.of(truth);
            case Long number -> ValueFormatter.of(number);
            case UInt number -> ValueFormatter.of(number);
            case Double number -> ValueFormatter.of(number);
            case Duration duration -> ValueFormatter.of(duration);
            case OffsetDateTime time -> ValueFormatter.of(time);
            case IpAddress address -> address.toString();
            case IpPrefix ipPrefix -> ipPrefix.toString();
            default ->
                    throw new CelException(
                            "no such overload: string(" + TypeValue.nameOf(value) + ")");
        };
    }

    private static Boolean toBool(String text) {
        return GoStrings.parseBool(text)
                .orElseThrow(() -> CelException.conversion("string", "bool"));
    }

    private static Object toDuration(Object value) {
        if (value instanceof Duration) {
            return value;
        }
        if (((String) value).length() > MAX_DURATION_LENGTH) {
            throw CelException.conversion("string", "google.protobuf.Duration");
        }
        try {
            return GoDuration.parse((String) value);
        } catch (IllegalArgumentException malformed) {
            throw CelException.conversion("string", "google.protobuf.Duration");
        }
    }

    private static Object toTimestamp(Object value) {
        return switch (value) {
            case OffsetDateTime time -> time;
            case Long seconds when Math.abs(seconds) < 253_402_300_800L ->
                    Instant.ofEpochSecond(seconds).atOffset(ZoneOffset.UTC);
            case Long number -> throw new CelException("timestamp overflow");
            default -> {
                try {
                    OffsetDateTime time = GoTimestamps.parse((String) value);
                    int year = time.withOffsetSameInstant(ZoneOffset.UTC).getYear();
                    if (year < 1 || year > 9999) {
                        throw new CelException("timestamp overflow");
                    }
                    yield time;
                } catch (IllegalArgumentException malformed) {
                    throw CelException.conversion("string", "google.protobuf.Timestamp");
                }
            }
        };
    }
}
