package dev.kaptan.helpers.collection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

class LossyInternerTest {

    @Test
    void returnsTheFirstOfEqualValues() {
        var interner = new LossyInterner(8);
        var first = new ArrayList<>(List.of("a"));

        assertThat(interner.intern(first)).isSameAs(first);
        assertThat(interner.intern(new ArrayList<>(first))).isSameAs(first);
    }

    @Test
    void neverReturnsAnotherValueOrClassFromTheSameSlot() {
        var interner = new LossyInterner(1);
        var random = new SplittableRandom(1);
        for (int i = 0; i < 1000; i++) {
            var list = List.of(random.nextInt(3));
            var value = random.nextBoolean() ? list : new ArrayList<>(list);

            assertThat(interner.intern(value)).isEqualTo(value).hasSameClassAs(value);
        }
    }
}
