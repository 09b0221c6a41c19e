package dev.kaptan.exploration.property;

import java.util.List;
import java.util.stream.IntStream;

/** Selects from more runs than a budget allows. */
final class EvenSample {
    private EvenSample() {}

    /** Returns at most {@code budget} items in their order, evenly spaced from the first one on. */
    static <T> List<T> of(List<T> all, int budget) {
        int count = Math.min(all.size(), budget);
        return IntStream.range(0, count)
                .mapToObj(i -> all.get((int) ((long) i * all.size() / count)))
                .toList();
    }
}
