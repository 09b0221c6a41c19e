package dev.kaptan.cel.library;

import dev.kaptan.cel.value.Budget;
import dev.kaptan.cel.value.Values;

import java.util.List;

/** Lists taken as sets. */
final class Sets {

    private static final String SIGNATURE = "(list(T), list(T)) bool";

    private Sets() {}

    static void addTo(Library library) {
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

    private static boolean contains(Object set, Object part, Budget budget) {
        return ((List<?>) part).stream().allMatch(each -> has(set, each, budget));
    }

    private static boolean has(Object set, Object element, Budget budget) {
        return ((List<?>) set).stream().anyMatch(each -> Values.equal(each, element, budget));
    }
}
