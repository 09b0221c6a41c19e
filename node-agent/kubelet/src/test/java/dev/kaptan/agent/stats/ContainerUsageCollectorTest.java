package dev.kaptan.agent.stats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.PodIdentity;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.IntStream;

class ContainerUsageCollectorTest {

    private static final int COUNT = 50;

    private static Container container(int number) {
        return new Container(
                "c" + number,
                "s",
                new PodIdentity("default", "p", "uid"),
                "app",
                0,
                "i",
                "i",
                new ContainerState.Running(Instant.EPOCH),
                Map.of(),
                Instant.EPOCH);
    }

    /** Each measurement waits for all others, so sequential execution would never finish. */
    @Test
    @Timeout(60)
    void measuresConcurrentlyAndOmitsFailures() {
        var containers =
                IntStream.range(0, COUNT).mapToObj(ContainerUsageCollectorTest::container).toList();
        var together = new CyclicBarrier(COUNT);
        var usages =
                ContainerUsageCollector.of(
                        containers,
                        id -> {
                            await(together);
                            return switch (id) {
                                case "c1" -> null;
                                case "c2" ->
                                        throw ContainerRuntimeException.of(
                                                ContainerRuntimeException.Kind.OTHER, "no figures");
                                default -> new ContainerUsage(Instant.EPOCH, 1, 2, 3);
                            };
                        });
        assertThat(usages.keySet().stream().map(Container::id))
                .startsWith("c0", "c3", "c4")
                .hasSize(COUNT - 2);
    }

    private static void await(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (InterruptedException | BrokenBarrierException e) {
            throw new AssertionError(e);
        }
    }
}
