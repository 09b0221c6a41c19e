package dev.kaptan.benchmarks.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

@Tag("integration")
class SchedulingWorkloadTest {

    @Test
    void countsThePodsWithAntiAffinity() {
        for (int apart : new int[] {0, 1, 3, 10}) {
            var shape = new SchedulingWorkload(100, 98, 3, 0, apart);
            assertThat(IntStream.range(0, 98).filter(shape::hasAntiAffinity).count())
                    .isEqualTo(shape.antiAffinityPods());
        }
    }

    /** The extra Pods would stay pending indefinitely. */
    @Test
    void rejectsMoreAntiAffinityPodsThanNodes() {
        assertThatThrownBy(() -> new SchedulingWorkload(9, 98, 3, 0, 10))
                .hasMessageContaining("--apart=10");
    }
}
