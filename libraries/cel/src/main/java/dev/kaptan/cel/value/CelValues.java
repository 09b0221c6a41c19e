package dev.kaptan.cel.value;

import dev.kaptan.api.model.quantity.Quantity;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;

/** Equality, ordering and size of values, as CEL defines them. */
public final class CelValues {

    private CelValues() {}

    /**
     * Returns whether two values are equal. Numbers compare by value across types; other values of
     * different types are never equal.
     */
    public static boolean equal(Object left, Object right, CostBudget budget) {
        budget.chargeWork(1);
        return switch (left) {
            case Long one when right instanceof Long other -> one.longValue() == other.longValue();
            case String one when right instanceof String other -> equalText(one, other, budget);
            case Number one -> isNumber(right) && equalNumbers(one, right);
            case UInt one -> isNumber(right) && equalNumbers(one, right);
            case SetOrMapList one when right instanceof List<?> other -> one.sameAs(other, budget);
            case List<?> one -> right instanceof List<?> other && equalLists(one, other, budget);
            case MapValue one -> right instanceof MapValue other && equalMaps(one, other, budget);
            case ObjectValue one ->
                    right instanceof ObjectValue other && equalObjects(one, other, budget);
            case OffsetDateTime one -> right instanceof OffsetDateTime other && one.isEqual(other);
            case OptionalValue one ->
                    right instanceof OptionalValue other && equalOptionals(one, other, budget);
            case Quantity one -> right instanceof Quantity other && one.compareTo(other) == 0;
            default -> left.equals(right);
        };
    }

    private static boolean equalText(String one, String other, CostBudget budget) {
        budget.chargeWork(Math.min(one.length(), other.length()) / 16);
        return one.equals(other);
    }

    private static boolean equalNumbers(Object one, Object other) {
        return !isNaN(one) && !isNaN(other) && compareNumbers(one, other) == 0;
    }

    private static boolean equalLists(List<?> one, List<?> other, CostBudget budget) {
        if (one.size() != other.size()) {
            return false;
        }
        for (int index = 0; index < one.size(); index++) {
            if (!equal(one.get(index), other.get(index), budget)) {
                return false;
            }
        }
        return true;
    }

    private static boolean equalMaps(MapValue one, MapValue other, CostBudget budget) {
        if (one.size() != other.size()) {
            return false;
        }
        for (Object key : one.keys()) {
            Object there = other.get(key);
            if (there == null || !equal(required(one, key), there, budget)) {
                return false;
            }
        }
        return true;
    }

    private static boolean equalObjects(ObjectValue one, ObjectValue other, CostBudget budget) {
        if (!one.typeName().equals(other.typeName())) {
            return false;
        }
        int fields = 0;
        for (String name : one.fields()) {
            fields++;
            Object here = one.field(name);
            Object there = other.field(name);
            if (here == null || there == null || !equal(here, there, budget)) {
                return false;
            }
        }
        for (String unused : other.fields()) {
            fields--;
        }
        return fields == 0;
    }

    private static boolean equalOptionals(
            OptionalValue one, OptionalValue other, CostBudget budget) {
        return one.content() == null || other.content() == null
                ? one.content() == other.content()
                : equal(one.content(), other.content(), budget);
    }

    private static Object required(MapValue map, Object key) {
        Object value = map.get(key);
        if (value == null) {
            throw CelException.noSuchKey(key);
        }
        return value;
    }

    public static boolean isNumber(Object value) {
        return value instanceof Long || value instanceof Double || value instanceof UInt;
    }

    private static boolean isNaN(Object number) {
        return number instanceof Double value && value.isNaN();
    }

    /**
     * Compares two values of the same type, or two numbers.
     *
     * @throws CelException if they are not comparable
     */
    public static int compare(Object left, Object right, CostBudget budget) {
        return switch (left) {
            case Long one when right instanceof Long other -> Long.compare(one, other);
            case String one when right instanceof String other -> {
                budget.chargeWork(Math.min(one.length(), other.length()) / 16);
                yield compareText(one, other);
            }
            case Boolean one when right instanceof Boolean other -> Boolean.compare(one, other);
            case BytesValue one when right instanceof BytesValue other -> one.compareTo(other);
            case Duration one when right instanceof Duration other -> one.compareTo(other);
            case OffsetDateTime one when right instanceof OffsetDateTime other ->
                    one.toInstant().compareTo(other.toInstant());
            case Object one when isNumber(one) && isNumber(right) -> compareNumbers(one, right);
            default -> throw CelException.noSuchOverload();
        };
    }

    /** Returns whether two numbers are unordered because one is NaN. */
    public static boolean unordered(Object left, Object right) {
        return isNaN(left) || isNaN(right);
    }

    private static int compareNumbers(Object left, Object right) {
        if (left instanceof Double one && right instanceof Double other) {
            return one.doubleValue() == other.doubleValue() ? 0 : Double.compare(one, other);
        }
        if (left instanceof Double one && one.isInfinite()) {
            return one > 0 ? 1 : -1;
        }
        if (right instanceof Double other && other.isInfinite()) {
            return other > 0 ? -1 : 1;
        }
        return exact(left).compareTo(exact(right));
    }

    private static BigDecimal exact(Object number) {
        return switch (number) {
            case Long value -> BigDecimal.valueOf(value);
            case Double value -> new BigDecimal(value);
            default -> new BigDecimal(number.toString());
        };
    }

    /**
     * Compares strings by code point, as CEL requires. {@link String#compareTo} compares UTF-16
     * units.
     */
    private static int compareText(String one, String other) {
        int length = Math.min(one.length(), other.length());
        for (int index = 0; index < length; index++) {
            char here = one.charAt(index);
            char there = other.charAt(index);
            if (here != there) {
                boolean bothOrNone = Character.isSurrogate(here) == Character.isSurrogate(there);
                return bothOrNone
                        ? Character.compare(here, there)
                        : Boolean.compare(
                                Character.isSurrogate(here), Character.isSurrogate(there));
            }
        }
        return Integer.compare(one.length(), other.length());
    }

    /** Returns the result of {@code size()}, or 1 for values without a size. */
    public static long size(Object value) {
        return switch (value) {
            case String text -> text.codePointCount(0, text.length());
            case BytesValue bytes -> bytes.size();
            case List<?> list -> list.size();
            case MapValue map -> map.size();
            default -> 1;
        };
    }

    /**
     * Returns whether the value is its type's zero value, which {@code optional.ofNonZeroValue}
     * drops.
     */
    public static boolean isZero(Object value) {
        return switch (value) {
            case CelNull none -> true;
            case Boolean truth -> !truth;
            case Long number -> number == 0;
            case Double number -> number == 0;
            case UInt number -> number.bits() == 0;
            case String text -> text.isEmpty();
            case BytesValue bytes -> bytes.size() == 0;
            case List<?> list -> list.isEmpty();
            case MapValue map -> map.size() == 0;
            case Duration duration -> duration.isZero();
            case ObjectValue object -> !object.fields().iterator().hasNext();
            default -> false;
        };
    }
}
