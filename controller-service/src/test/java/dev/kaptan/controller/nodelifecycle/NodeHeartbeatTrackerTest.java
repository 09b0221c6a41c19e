package dev.kaptan.controller.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;

class NodeHeartbeatTrackerTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final NodeHeartbeatTracker heartbeats =
            new NodeHeartbeatTracker(Duration.ofSeconds(50));

    private static Instant at(int second) {
        return START.plusSeconds(second);
    }

    /** Renews the Lease every ten seconds, as agents do. */
    private void beat(String node, int from, int to) {
        for (int second = from; second <= to; second += 10) {
            heartbeats.observeLease(node, second, at(second));
        }
    }

    @Test
    void theLastHeartbeatIsTheLastRenewalAcrossLeaders() {
        heartbeats.observeLease("dead", 0, at(0));
        beat("living", 0, 40);
        heartbeats.observeLease("dead", 0, at(41)); // a new leader lists the old Lease
        assertThat(heartbeats.lastSeen("dead", at(45))).isEqualTo(at(0));
        assertThat(heartbeats.lastSeen("living", at(45))).isEqualTo(at(40));
    }

    @Test
    void aNodeWithoutHeartbeatsCountsFromItsFirstSync() {
        assertThat(heartbeats.lastSeen("new", at(3))).isEqualTo(at(3));
        assertThat(heartbeats.lastSeen("new", at(9))).isEqualTo(at(3));
        heartbeats.remove("new");
        assertThat(heartbeats.lastSeen("new", at(12))).isEqualTo(at(12));
    }

    /** The first Node that renews its Lease again must not make all others look unreachable. */
    @Test
    void afterAnApiOutageEveryNodeGetsAFullGracePeriod() {
        beat("one", 0, 20);
        beat("other", 0, 20);
        heartbeats.observeLease("one", 100, at(100));
        assertThat(heartbeats.lastSeen("other", at(101))).isEqualTo(at(100));
        beat("one", 110, 150);
        assertThat(heartbeats.lastSeen("other", at(151))).isEqualTo(at(100));
    }

    /** The interval between two renewals of the only other Node is not an API outage. */
    @Test
    void aDeadNodeIsDetectedEvenWithAShortGracePeriod() {
        var impatient = new NodeHeartbeatTracker(Duration.ofSeconds(16));
        impatient.observeLease("dead", 0, at(0));
        for (int second = 0; second <= 40; second += 10) {
            impatient.observeLease("living", second, at(second));
        }
        assertThat(impatient.lastSeen("dead", at(41))).isEqualTo(at(0));
    }

    @Test
    void nodesAreLostIfAllHeartbeatsStop() {
        beat("only", 0, 20);
        assertThat(heartbeats.lastSeen("only", at(300))).isEqualTo(at(20));
    }
}
