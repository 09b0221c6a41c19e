package dev.kaptan.controller.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;

class CompletionIndexesTest {
    private static final int MAX_INDEXES = 100_000;

    private static List<Integer> contents(CompletionIndexes indexes, int completions) {
        return IntStream.range(0, completions).filter(indexes::contains).boxed().toList();
    }

    private static List<Integer> some(SplittableRandom random) {
        return random.ints(random.nextInt(12), 0, 20).boxed().toList();
    }

    @Test
    void theUnionContainsTheIndexesOfBothSets() {
        for (long seed = 0; seed < 2000; seed++) {
            var random = new SplittableRandom(seed);
            var one = some(random);
            var other = some(random);
            var together = new TreeSet<>(one);
            together.addAll(other);
            var union = CompletionIndexes.NONE.with(one).with(CompletionIndexes.NONE.with(other));
            assertThat(contents(union, 20))
                    .as("seed %d", seed)
                    .isEqualTo(new ArrayList<>(together));
            assertThat(union)
                    .as("seed %d", seed)
                    .hasToString(CompletionIndexes.NONE.with(together) + "");
        }
    }

    /** The API allows 100,000 indexes, and every other one may be missing. */
    @Test
    @Timeout(60)
    void mergesTheLargestSetsInLinearTime() {
        var third =
                IntStream.range(0, MAX_INDEXES).filter(index -> index % 3 == 0).boxed().toList();
        var next =
                third.stream()
                        .map(index -> index + 1)
                        .filter(index -> index < MAX_INDEXES)
                        .toList();
        var union = CompletionIndexes.NONE.with(third).with(CompletionIndexes.NONE.with(next));
        assertThat(union.count()).isEqualTo(third.size() + next.size());
    }
}
