package dev.kaptan.agent.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.testing.NoOpPodEvents;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

class StorageLimitEnforcerTest {
    private Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private final List<String> counted = new ArrayList<>();
    private final List<String> woken = new ArrayList<>();
    private final PendingEvictions evictions =
            new PendingEvictions(woken::add, new NoOpPodEvents());

    private static Pod limited(String uid) {
        return new PodBuilder(TestPods.pod("Always", TestPods.container("app")))
                .editMetadata()
                .withUid(uid)
                .endMetadata()
                .editSpec()
                .addNewVolume()
                .withName("cache")
                .withNewEmptyDir()
                .withSizeLimit(new Quantity("1Mi"))
                .endEmptyDir()
                .endVolume()
                .endSpec()
                .build();
    }

    /**
     * UIDs starting with "slow" take three seconds, "broken" fail, and "large" exceed the limit.
     */
    private Map<String, Long> count(Pod pod) {
        var uid = PodAccessors.uid(pod);
        counted.add(uid);
        if (uid.startsWith("broken")) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.OTHER, "no such layer");
        }
        now = uid.startsWith("slow") ? now.plusSeconds(3) : now;
        return Map.of("cache", uid.startsWith("large") ? 2L << 20 : 0L);
    }

    private StorageLimitEnforcer limits(String... uids) {
        var runtime =
                new InMemoryContainerRuntime(
                        Clock.systemUTC(), spec -> SimulatedBehavior.runsForever());
        var pods = List.of(uids).stream().map(StorageLimitEnforcerTest::limited).toList();
        var usages =
                new PodUsageCollector(
                        runtime,
                        uid -> new ObservedPod(List.of(), List.of()),
                        this::count,
                        pod -> Map.of(),
                        new ContainerThreadCounter(Path.of("/proc")));
        return new StorageLimitEnforcer(usages, () -> pods, evictions, () -> now);
    }

    @Test
    void aFailedMeasurementDoesNotBlockOtherEvictions() {
        limits("broken-1", "large-1").enforce();
        assertThat(woken).containsExactly("large-1");
        assertThat(evictions.of("large-1")).isNotNull();
        assertThat(evictions.of("broken-1")).isNull();
    }

    @Test
    void slowPodsAreMeasuredLessOften() {
        var limits = limits("slow-1", "quick-1");
        for (int sync = 0; sync < 10; sync++) {
            limits.enforce();
            now = now.plusSeconds(10);
        }
        assertThat(counted).containsOnlyOnce("slow-1").contains("quick-1");
        now = now.plus(Duration.ofMinutes(1));
        limits.enforce();
        assertThat(counted.stream().filter("slow-1"::equals)).hasSize(2);
        assertThat(counted.stream().filter("quick-1"::equals)).hasSize(11);
    }
}
