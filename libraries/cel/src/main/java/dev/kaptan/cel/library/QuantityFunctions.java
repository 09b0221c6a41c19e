package dev.kaptan.cel.library;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.cel.value.CelException;

import java.math.BigDecimal;

/** The CEL functions for quantities such as {@code 1.5Gi}. */
final class QuantityFunctions {

    private static final String TYPE = "kubernetes.Quantity";

    private QuantityFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.add(
                "quantity", (in, budget) -> parse(StringFunctions.text(in[0])), "(string) " + TYPE);
        library.add(
                "isQuantity",
                (in, budget) -> isQuantity(StringFunctions.text(in[0])),
                "(string) bool");
        library.add("sign", (in, budget) -> (long) of(in[0]).signum(), "(" + TYPE + ") int");
        library.add("isInteger", (in, budget) -> isInteger(of(in[0])), TYPE + ".() bool");
        library.add("asInteger", (in, budget) -> asInteger(of(in[0])), TYPE + ".() int");
        library.add(
                "asApproximateFloat",
                (in, budget) -> of(in[0]).amount().doubleValue(),
                TYPE + ".() double");
        for (String type : new String[] {TYPE, "int"}) {
            library.add(
                    "add",
                    (in, budget) -> of(in[0]).plus(of(in[1])),
                    TYPE + ".(" + type + ") " + TYPE);
            library.add(
                    "sub",
                    (in, budget) -> of(in[0]).minus(of(in[1])),
                    TYPE + ".(" + type + ") " + TYPE);
        }
        order(library, "isGreaterThan", TYPE + ".(" + TYPE + ") bool", order -> order > 0);
        order(library, "isLessThan", TYPE + ".(" + TYPE + ") bool", order -> order < 0);
        order(library, "compareTo", TYPE + ".(" + TYPE + ") int", order -> (long) order);
    }

    private static void order(
            FunctionLibrary library,
            String name,
            String signature,
            java.util.function.IntFunction<Object> response) {
        library.addForReceiver(
                Quantity.class,
                name,
                (in, budget) -> response.apply(of(in[0]).compareTo(of(in[1]))),
                signature);
    }

    private static Quantity of(Object value) {
        return value instanceof Long number ? Quantity.of(number) : (Quantity) value;
    }

    private static Quantity parse(String text) {
        try {
            return Quantity.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CelException(String.valueOf(e.getMessage()));
        }
    }

    private static boolean isQuantity(String text) {
        try {
            Quantity.parse(text);
            return true;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private static boolean isInteger(Quantity quantity) {
        try {
            quantity.amount().longValueExact();
            return true;
        } catch (ArithmeticException overflow) {
            return false;
        }
    }

    private static Object asInteger(Quantity quantity) {
        BigDecimal amount = quantity.amount();
        try {
            return amount.longValueExact();
        } catch (ArithmeticException overflow) {
            throw new CelException("cannot convert value to integer");
        }
    }
}
