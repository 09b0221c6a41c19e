package dev.kaptan.cel.library;

import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.UInt;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;

/** The CEL arithmetic operators. Integer overflow is an error. */
final class ArithmeticOperators {

    private static final OffsetDateTime MIN_TIMESTAMP =
            OffsetDateTime.parse("0001-01-01T00:00:00Z");
    private static final OffsetDateTime MAX_TIMESTAMP =
            OffsetDateTime.parse("9999-12-31T23:59:59.999999999Z");

    /** The maximum duration, which Go stores as a 64-bit number of nanoseconds. */
    private static final Duration MAX_DURATION = Duration.ofNanos(Long.MAX_VALUE);

    private ArithmeticOperators() {}

    static void addTo(FunctionLibrary library) {
        library.add("_+_", (in, budget) -> add(in[0], in[1], budget));
        library.add("_-_", (in, budget) -> subtract(in[0], in[1]));
        library.add("_*_", (in, budget) -> multiply(in[0], in[1]));
        library.add("_/_", (in, budget) -> divide(in[0], in[1]));
        library.add("_%_", (in, budget) -> remainder(in[0], in[1]));
        library.add("-_", (in, budget) -> negate(in[0]));
    }

    static Object add(Object left, Object right, CostBudget budget) {
        return switch (left) {
            case Long one when right instanceof Long other -> exact(one, other, Math::addExact);
            case Double one when right instanceof Double other -> one + other;
            case String one when right instanceof String other -> {
                budget.chargeWork((one.length() + other.length()) / 8);
                yield one + other;
            }
            case List<?> one when right instanceof List<?> other ->
                    Operators.join(one, other, budget);
            case UInt one when right instanceof UInt other -> {
                long sum = one.bits() + other.bits();
                if (Long.compareUnsigned(sum, one.bits()) < 0) {
                    throw CelException.unsignedOverflow();
                }
                yield new UInt(sum);
            }
            case BytesValue one when right instanceof BytesValue other -> {
                budget.chargeWork((one.size() + other.size()) / 8);
                yield one.plus(other);
            }
            case Duration one when right instanceof Duration other -> bounded(one.plus(other));
            case Duration one when right instanceof OffsetDateTime other -> bounded(other, one);
            case OffsetDateTime one when right instanceof Duration other -> bounded(one, other);
            default -> throw CelException.noSuchOverload();
        };
    }

    private static Object subtract(Object left, Object right) {
        return switch (left) {
            case Long one when right instanceof Long other ->
                    exact(one, other, Math::subtractExact);
            case Double one when right instanceof Double other -> one - other;
            case UInt one when right instanceof UInt other -> {
                if (one.compareTo(other) < 0) {
                    throw CelException.unsignedOverflow();
                }
                yield new UInt(one.bits() - other.bits());
            }
            case Duration one when right instanceof Duration other -> bounded(one.minus(other));
            case OffsetDateTime one when right instanceof Duration other ->
                    bounded(one, other.negated());
            case OffsetDateTime one when right instanceof OffsetDateTime other ->
                    bounded(Duration.between(other, one));
            default -> throw CelException.noSuchOverload();
        };
    }

    private static Object multiply(Object left, Object right) {
        return switch (left) {
            case Long one when right instanceof Long other ->
                    exact(one, other, Math::multiplyExact);
            case Double one when right instanceof Double other -> one * other;
            case UInt one when right instanceof UInt other -> {
                if (Math.unsignedMultiplyHigh(one.bits(), other.bits()) != 0) {
                    throw CelException.unsignedOverflow();
                }
                yield new UInt(one.bits() * other.bits());
            }
            default -> throw CelException.noSuchOverload();
        };
    }

    private static Object divide(Object left, Object right) {
        return switch (left) {
            case Double one when right instanceof Double other -> one / other;
            case Long one when right instanceof Long other -> {
                rejectZero(other, "division by zero");
                yield exact(one, other, Math::divideExact);
            }
            case UInt one when right instanceof UInt other -> {
                rejectZero(other.bits(), "division by zero");
                yield new UInt(Long.divideUnsigned(one.bits(), other.bits()));
            }
            default -> throw CelException.noSuchOverload();
        };
    }

    private static Object remainder(Object left, Object right) {
        return switch (left) {
            case Long one when right instanceof Long other -> {
                rejectZero(other, "modulus by zero");
                if (one == Long.MIN_VALUE && other == -1) {
                    throw CelException.integerOverflow();
                }
                yield one % other;
            }
            case UInt one when right instanceof UInt other -> {
                rejectZero(other.bits(), "modulus by zero");
                yield new UInt(Long.remainderUnsigned(one.bits(), other.bits()));
            }
            default -> throw CelException.noSuchOverload();
        };
    }

    private static Object negate(Object value) {
        return switch (value) {
            case Long number -> exact(0, number, Math::subtractExact);
            case Double number -> -number;
            case Duration duration -> duration.negated();
            default -> throw CelException.noSuchOverload();
        };
    }

    private static void rejectZero(long divisor, String message) {
        if (divisor == 0) {
            throw new CelException(message);
        }
    }

    private static Long exact(
            long one, long other, java.util.function.LongBinaryOperator operation) {
        try {
            return operation.applyAsLong(one, other);
        } catch (ArithmeticException overflow) {
            throw CelException.integerOverflow();
        }
    }

    private static Duration bounded(Duration duration) {
        if (duration.abs().compareTo(MAX_DURATION) > 0) {
            throw CelException.integerOverflow();
        }
        return duration;
    }

    private static OffsetDateTime bounded(OffsetDateTime time, Duration step) {
        OffsetDateTime sum = time.plus(step);
        if (sum.isBefore(MIN_TIMESTAMP) || sum.isAfter(MAX_TIMESTAMP)) {
            throw new CelException("timestamp overflow");
        }
        return sum;
    }
}
