package dev.kaptan.agent.stats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.stats.VolumeStatsCache.PvcStats;
import dev.kaptan.agent.testing.TestPods;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** Tests the cache with a controlled clock and manually completed measurements. */
class VolumeStatsCacheTest {
    private static final VolumeStats FULL = new VolumeStats(0L, 10L, 10L, 1L, 2L, 1L);

    private final List<Pod> pods = new ArrayList<>();
    private final Deque<Runnable> pending = new ArrayDeque<>();
    private final List<String> requested = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private VolumeStats stats = FULL;
    private final VolumeStatsCache claims =
            new VolumeStatsCache(() -> pods, this::measure, pending::add, () -> now);

    private VolumeStats measure(Pod pod, Volume volume) throws IOException {
        requested.add(volume.getName());
        if (volume.getName().equals("broken")) {
            throw new IOException("its server is gone");
        }
        return stats;
    }

    private static Pod pod(String uid, Volume... volumes) {
        return new PodBuilder(TestPods.pod("Always", TestPods.container("a")))
                .editMetadata()
                .withUid(uid)
                .endMetadata()
                .editSpec()
                .withVolumes(Arrays.asList(volumes))
                .endSpec()
                .build();
    }

    private static Volume claim(String name) {
        return new VolumeBuilder()
                .withName(name)
                .withNewPersistentVolumeClaim(name + "-claim", false)
                .build();
    }

    private void finish() {
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
    }

    @Test
    void measuresEachClaimAtMostOnceAMinute() {
        pods.add(
                pod(
                        "1",
                        claim("data"),
                        new VolumeBuilder().withName("tmp").withNewEmptyDir().endEmptyDir().build(),
                        new VolumeBuilder()
                                .withName("own")
                                .withNewEphemeral()
                                .endEphemeral()
                                .build()));
        assertThat(claims.snapshot()).as("it never waits").isEmpty();
        assertThat(claims.snapshot()).isEmpty();
        finish();
        assertThat(claims.snapshot())
                .containsExactlyInAnyOrder(
                        new PvcStats("1", "ns", "data-claim", "data", now, FULL),
                        new PvcStats("1", "ns", "x-own", "own", now, FULL));
        now = now.plusSeconds(59);
        assertThat(claims.snapshot()).hasSize(2);
        finish();
        assertThat(requested).containsExactlyInAnyOrder("data", "own");
        now = now.plusSeconds(1);
        stats = new VolumeStats(5L, 10L, 5L, null, null, null);
        assertThat(claims.snapshot()).extracting(PvcStats::stats).containsOnly(FULL);
        finish();
        assertThat(claims.snapshot()).extracting(PvcStats::stats).containsOnly(stats);
        assertThat(requested).hasSize(4);
    }

    @Test
    void aHangingVolumeBlocksNoOtherAndIsMeasuredOnce() {
        pods.add(pod("1", claim("hangs")));
        assertThat(claims.snapshot()).isEmpty();
        finish();
        now = now.plusSeconds(60);
        assertThat(claims.snapshot()).hasSize(1);
        var hanging = pending.remove();
        pods.add(pod("2", claim("works")));
        for (int minute = 0; minute < 6; minute++) {
            assertThat(claims.snapshot()).isNotNull();
            finish();
            now = now.plus(Duration.ofMinutes(1));
        }
        assertThat(claims.snapshot())
                .as("old figures would keep an alert from sounding")
                .extracting(PvcStats::volume)
                .containsExactly("works");
        assertThat(requested).containsOnlyOnce("hangs");
        finish();
        hanging.run();
        assertThat(claims.snapshot()).hasSize(2);
    }

    @Test
    void dropsRemovedPodsAndUnmeasurableVolumes() {
        pods.add(pod("1", claim("data"), claim("broken")));
        assertThat(claims.snapshot()).isEmpty();
        finish();
        assertThat(claims.snapshot()).extracting(PvcStats::volume).containsExactly("data");
        pods.clear();
        assertThat(claims.snapshot()).isEmpty();
        pods.add(pod("2", claim("data")));
        assertThat(claims.snapshot()).as("another Pod").isEmpty();
        finish();
        assertThat(claims.snapshot()).extracting(PvcStats::podUid).containsExactly("2");
    }
}
