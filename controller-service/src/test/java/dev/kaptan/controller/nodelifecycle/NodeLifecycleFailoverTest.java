package dev.kaptan.controller.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;

/**
 * Tests a standby process that has watched the Leases, and relists Nodes and Leases when it becomes
 * the leader.
 */
class NodeLifecycleFailoverTest {
    private static final Duration GRACE = Duration.ofSeconds(50);
    private static final Instant RENEWED = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant LEADS = RENEWED.plusSeconds(15);

    private final NodeHeartbeatTracker heartbeats = new NodeHeartbeatTracker(GRACE);
    private SimulatedCluster cluster;

    @BeforeEach
    void lead() throws Exception {
        cluster =
                new SimulatedCluster(
                        LEADS,
                        context ->
                                new NodeLifecycleController(
                                        GRACE,
                                        EvictionRates.DEFAULT,
                                        heartbeats,
                                        name -> false,
                                        context));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLastRenewalCountsWhicheverListArrivesFirst(boolean leasesFirst) {
        heartbeats.observeLease("n", ZonedDateTime.parse(RENEWED.toString()), RENEWED);
        if (leasesFirst) {
            listLease();
            listNode();
        } else {
            listNode();
            listLease();
        }
        assertThat(lastSeen()).isEqualTo(RENEWED);

        cluster.clock.advance(Duration.between(LEADS, RENEWED.plus(GRACE)));
        cluster.eventually("a Node that is lost", this::readiness, "Unknown"::equals);
    }

    /** The tracker's last renewal stands for an informer cache that has missed the next one. */
    @Test
    void aLeaseThatTheCacheHasMissedKeepsItsNodeReady() {
        listLease();
        heartbeats.observeLease("n", "earlier", RENEWED.minus(GRACE));
        listNode();

        cluster.eventually("the stored Lease", this::lastSeen, LEADS::equals);
        assertThat(readiness()).isEqualTo("True");
    }

    /** Its status updates have not been watched since this process was last the leader. */
    @Test
    void aNodeWithoutALeaseGetsAFullGracePeriod() {
        heartbeats.observeStatusUpdate("n", RENEWED);
        listNode();
        assertThat(lastSeen()).isEqualTo(LEADS);
    }

    @Test
    void aStatusUpdateAlsoCountsAsAHeartbeat() {
        listLease();
        listNode();
        cluster.clock.advance(Duration.ofSeconds(10));
        var now = cluster.clock.instant();
        cluster.client
                .nodes()
                .withName("n")
                .unlock()
                .editStatus(node -> {
                    node.getStatus()
                            .getConditions()
                            .getFirst()
                            .setLastHeartbeatTime(now.toString());
                    return node;
                });
        cluster.eventually("a sign of life", this::lastSeen, now::equals);
    }

    /** The controller has seen the Lease once it has seen a later Lease of another Node. */
    private void listLease() {
        heartbeats.observeLease("other", "earlier", RENEWED);
        for (var name : List.of("n", "other")) {
            var lease =
                    """
                    apiVersion: coordination.k8s.io/v1
                    kind: Lease
                    metadata: {name: %s, namespace: kube-node-lease}
                    spec: {renewTime: "2026-01-01T00:00:00.000000Z"}
                    """;
            cluster.client.resource(lease.formatted(name)).create();
        }
        cluster.eventually("a renewal", () -> heartbeats.lastSeen("other", LEADS), LEADS::equals);
    }

    /** The controller has synced the Node once its pressure condition has become a taint. */
    private void listNode() {
        cluster.apply(
                """
                apiVersion: v1
                kind: Node
                metadata: {name: n}
                status:
                  conditions:
                  - {type: Ready, status: "True", lastHeartbeatTime: "2025-12-31T23:58:00Z"}
                  - {type: MemoryPressure, status: "True"}
                """);
        cluster.eventually(
                "a look",
                () -> cluster.client.nodes().withName("n").get(),
                node ->
                        NodeConditionTaints.currentTaints(node).stream()
                                .anyMatch(taint -> taint.getKey().endsWith("memory-pressure")));
    }

    private Instant lastSeen() {
        return heartbeats.lastSeen("n", cluster.clock.instant());
    }

    private String readiness() {
        var node = cluster.client.nodes().withName("n").get();
        return node.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .findFirst()
                .orElseThrow()
                .getStatus();
    }
}
