package dev.kaptan.controller.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;

class NodeHeartbeatTrackerTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final NodeHeartbeatTracker heartbeats = new NodeHeartbeatTracker(Duration.ofSeconds(50));

    private static Instant at(int second) {
        return START.plusSeconds(second);
    }

    /** Every ten seconds, as agents do. */
    private void beat(String node, int from, int to) {
        for (int second = from; second <= to; second += 10) {
            heartbeats.saw(node, second, at(second));
        }
    }

    @Test
    void aNodeIsSilentSinceItsLastRenewalWhoeverLooks() {
        heartbeats.saw("dead", 0, at(0));
        beat("living", 0, 40);
        heartbeats.saw("dead", 0, at(41)); // a new leader lists the old lease
        assertThat(heartbeats.lastSeen("dead", at(45))).isEqualTo(at(0));
        assertThat(heartbeats.lastSeen("living", at(45))).isEqualTo(at(40));
    }

    @Test
    void aNodeThatNobodyHasHeardOfCountsFromTheFirstLook() {
        assertThat(heartbeats.lastSeen("new", at(3))).isEqualTo(at(3));
        assertThat(heartbeats.lastSeen("new", at(9))).isEqualTo(at(3));
        heartbeats.forget("new");
        assertThat(heartbeats.lastSeen("new", at(12))).isEqualTo(at(12));
    }

    /** The first Node that renews its lease again must not condemn all others. */
    @Test
    void afterThePauseOfTheApiEveryNodeHasItsWholeGracePeriod() {
        beat("one", 0, 20);
        beat("other", 0, 20);
        heartbeats.saw("one", 100, at(100));
        assertThat(heartbeats.lastSeen("other", at(101))).isEqualTo(at(100));
        beat("one", 110, 150);
        assertThat(heartbeats.lastSeen("other", at(151))).isEqualTo(at(100));
    }

    /** The time between two renewals of the only other Node is no pause of the API. */
    @Test
    void aDeadNodeIsSilentHoweverShortTheGracePeriodIs() {
        var impatient = new NodeHeartbeatTracker(Duration.ofSeconds(16));
        impatient.saw("dead", 0, at(0));
        for (int second = 0; second <= 40; second += 10) {
            impatient.saw("living", second, at(second));
        }
        assertThat(impatient.lastSeen("dead", at(41))).isEqualTo(at(0));
    }

    @Test
    void aClusterThatIsSilentAltogetherIsLost() {
        beat("only", 0, 20);
        assertThat(heartbeats.lastSeen("only", at(300))).isEqualTo(at(20));
    }
}
