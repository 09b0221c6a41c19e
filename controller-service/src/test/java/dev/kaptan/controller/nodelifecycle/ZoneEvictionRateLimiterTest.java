package dev.kaptan.controller.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Tests which NotReady Nodes are evicted, and when. */
class ZoneEvictionRateLimiterTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final ZoneEvictionRateLimiter queue =
            new ZoneEvictionRateLimiter(EvictionRates.DEFAULT);

    private void zone(String zone, int ready, int lost) {
        for (int i = 0; i < ready + lost; i++) {
            put(zone, zone + i, i < ready ? "True" : "Unknown");
        }
    }

    private void put(String zone, String name, String ready) {
        nodes.put(
                name,
                new NodeBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .addToLabels("topology.kubernetes.io/zone", zone)
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .withNewStatus()
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus(ready)
                        .endCondition()
                        .endStatus()
                        .build());
    }

    /** Syncs all Nodes every second, and applies their taints immediately. */
    private int evictedWithin(int seconds) {
        int evicted = 0;
        for (int second = 0; second < seconds; second++) {
            var now = NOW.plusSeconds(second);
            for (var node : nodes.values()) {
                var turn = queue.decide(node, nodes.values(), now);
                if (turn.evicts() && !NodeConditionTaints.hasEvictionTaint(node)) {
                    evicted++;
                }
                node.getSpec()
                        .setTaints(NodeConditionTaints.of(node, now.toString(), turn.evicts()));
            }
        }
        return evicted;
    }

    @Test
    void aHealthyZoneEvictsOneNodeEveryTenSeconds() {
        zone("a", 5, 4);
        assertThat(evictedWithin(1)).as("the first at once").isEqualTo(1);
        assertThat(evictedWithin(25)).isEqualTo(2);
    }

    @Test
    void aSmallUnhealthyZoneEvictsNone() {
        zone("a", 2, 3);
        assertThat(evictedWithin(1000)).isZero();
    }

    @Test
    void aLargeUnhealthyZoneEvictsSlowly() {
        zone("a", 20, 40);
        assertThat(evictedWithin(1000)).isEqualTo(10);
    }

    @Test
    void aFullyDisruptedZoneIsEvictedWhileOtherZonesAreHealthy() {
        zone("a", 0, 3);
        zone("b", 1, 0);
        assertThat(evictedWithin(25)).isEqualTo(3);
    }

    @Test
    void nothingIsEvictedWhenNoNodeIsReady() {
        zone("a", 1, 1);
        assertThat(evictedWithin(1)).isEqualTo(1);
        zone("a", 0, 2);
        zone("b", 0, 2);
        assertThat(evictedWithin(100)).isZero();
        assertThat(nodes.values()).noneMatch(NodeConditionTaints::hasEvictionTaint);
        put("b", "b0", "True");
        assertThat(evictedWithin(100)).isEqualTo(3);
    }

    @Test
    void rejectsInvalidRates() {
        assertThatThrownBy(() -> new EvictionRates(-1, 0, 0.5, 50))
                .hasMessageContaining("kaptan.controller.node-eviction-rate");
        assertThatThrownBy(() -> new EvictionRates(1, 0, 1.5, 50))
                .hasMessageContaining("unhealthy-zone-threshold");
    }
}
