package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelValues;
import dev.kaptan.cel.value.CostBudget;

import java.util.List;

/** The CEL {@code sets} functions, which treat lists as sets. */
final class SetFunctions {

    private static final String SIGNATURE = "(list(T), list(T)) bool";

    private SetFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.add("sets.contains", (in, budget) -> contains(in[0], in[1], budget), SIGNATURE);
        library.add(
                "sets.equivalent",
                (in, budget) -> contains(in[0], in[1], budget) && contains(in[1], in[0], budget),
                SIGNATURE);
        library.add(
                "sets.intersects",
                (in, budget) ->
                        ((List<?>) in[1]).stream().anyMatch(each -> has(in[0], each, budget)),
                SIGNATURE);
    }

    private static boolean contains(Object set, Object part, CostBudget budget) {
        return ((List<?>) part).stream().allMatch(each -> has(set, each, budget));
    }

    private static boolean has(Object set, Object element, CostBudget budget) {
        return ((List<?>) set).stream().anyMatch(each -> CelValues.equal(each, element, budget));
    }
}
