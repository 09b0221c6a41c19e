package dev.kaptan.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

@Tag("integration")
class ClosedLoopLoadTest {

    @Test
    void distributesEachNumberToExactlyOneClient() throws InterruptedException {
        Set<Integer> seen = ConcurrentHashMap.newKeySet();
        var result =
                ClosedLoopLoad.times(
                        103, 7, (client, number) -> assertThat(seen.add(number)).isTrue());
        assertThat(seen).isEqualTo(IntStream.range(0, 103).boxed().collect(Collectors.toSet()));
        assertThat(result.clients()).isEqualTo(7);
    }

    @Test
    void aFailingOperationAbortsTheBenchmark() {
        assertThatThrownBy(() ->
                        ClosedLoopLoad.times(
                                3,
                                1,
                                (client, number) -> {
                                    throw new IllegalStateException("refused");
                                }))
                .hasRootCauseMessage("refused");
    }
}
