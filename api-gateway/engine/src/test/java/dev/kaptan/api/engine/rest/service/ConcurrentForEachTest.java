package dev.kaptan.api.engine.rest.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

class ConcurrentForEachTest {

    /** Otherwise the first start after an upgrade would take as long as all writes in sequence. */
    @Test
    void runsStepsConcurrently() {
        var ten = new CyclicBarrier(10);
        var met = new AtomicInteger();
        ConcurrentForEach.forEach(
                IntStream.range(0, 200).boxed().toList(),
                each -> {
                    try {
                        ten.await(1, TimeUnit.MINUTES);
                        met.incrementAndGet();
                    } catch (Exception alone) {
                        throw new IllegalStateException(alone);
                    }
                });
        assertThat(met).hasValue(200);
    }

    @Test
    void rethrowsAFailure() {
        assertThatThrownBy(() ->
                        ConcurrentForEach.forEach(
                                List.of(1, 2),
                                each -> {
                                    throw new IllegalStateException("no room");
                                }))
                .hasMessage("no room");
    }
}
