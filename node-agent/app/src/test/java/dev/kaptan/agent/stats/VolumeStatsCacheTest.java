package dev.kaptan.agent.stats;

import dev.kaptan.agent.stats.VolumeStatsCache.PvcStats;
import dev.kaptan.agent.testing.TestPods;
import static org.assertj.core.api.Assertions.assertThat;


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

/** Time passes and measurements end when the test says so. */
class VolumeStatsCacheTest {
    private static final VolumeStats FULL = new VolumeStats(0L, 10L, 10L, 1L, 2L, 1L);

    private final List<Pod> pods = new ArrayList<>();
    private final Deque<Runnable> underWay = new ArrayDeque<>();
    private final List<String> asked = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private VolumeStats answer = FULL;
    private final VolumeStatsCache claims =
            new VolumeStatsCache(() -> pods, this::measure, underWay::add, () -> now);

    private VolumeStats measure(Pod pod, Volume volume) throws IOException {
        asked.add(volume.getName());
        if (volume.getName().equals("broken")) {
            throw new IOException("its server is gone");
        }
        return answer;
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
        while (!underWay.isEmpty()) {
            underWay.remove().run();
        }
    }

    @Test
    void measuresEachClaimOnceAMinuteHoweverOftenItIsAsked() {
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
        assertThat(claims.look()).as("it never waits").isEmpty();
        assertThat(claims.look()).isEmpty();
        finish();
        assertThat(claims.look())
                .containsExactlyInAnyOrder(
                        new PvcStats("1", "ns", "data-claim", "data", now, FULL),
                        new PvcStats("1", "ns", "x-own", "own", now, FULL));
        now = now.plusSeconds(59);
        assertThat(claims.look()).hasSize(2);
        finish();
        assertThat(asked).containsExactlyInAnyOrder("data", "own");
        now = now.plusSeconds(1);
        answer = new VolumeStats(5L, 10L, 5L, null, null, null);
        assertThat(claims.look()).extracting(PvcStats::stats).containsOnly(FULL);
        finish();
        assertThat(claims.look()).extracting(PvcStats::stats).containsOnly(answer);
        assertThat(asked).hasSize(4);
    }

    @Test
    void aVolumeThatDoesNotAnswerHoldsUpNoOtherAndIsAskedOnce() {
        pods.add(pod("1", claim("hangs")));
        assertThat(claims.look()).isEmpty();
        finish();
        now = now.plusSeconds(60);
        assertThat(claims.look()).hasSize(1);
        var hanging = underWay.remove();
        pods.add(pod("2", claim("works")));
        for (int minute = 0; minute < 6; minute++) {
            assertThat(claims.look()).isNotNull();
            finish();
            now = now.plus(Duration.ofMinutes(1));
        }
        assertThat(claims.look())
                .as("old figures would keep an alert from sounding")
                .extracting(PvcStats::volume)
                .containsExactly("works");
        assertThat(asked).containsOnlyOnce("hangs");
        finish();
        hanging.run();
        assertThat(claims.look()).hasSize(2);
    }

    @Test
    void forgetsPodsThatAreGoneAndVolumesThatCannotBeMeasured() {
        pods.add(pod("1", claim("data"), claim("broken")));
        assertThat(claims.look()).isEmpty();
        finish();
        assertThat(claims.look()).extracting(PvcStats::volume).containsExactly("data");
        pods.clear();
        assertThat(claims.look()).isEmpty();
        pods.add(pod("2", claim("data")));
        assertThat(claims.look()).as("another Pod").isEmpty();
        finish();
        assertThat(claims.look()).extracting(PvcStats::podUid).containsExactly("2");
    }
}
