package dev.kaptan.standalone.run.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.run.status.ClusterReadiness.NodeReport;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

class ClusterReadinessTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00.7Z");

    private static Node node(String name, String ready, String heartbeat) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .withMessage("because")
                .withLastHeartbeatTime(heartbeat)
                .endCondition()
                .endStatus()
                .build();
    }

    private static List<NodeReport> since(Node... nodes) {
        return ClusterReadiness.since(START, List.of(nodes)).nodes();
    }

    @Test
    void theTimeoutGrowsWithTheCpuLoad() {
        var usual = Duration.ofSeconds(90);
        assertThat(ClusterReadiness.timeoutForLoad(-1, 2)).as("unknown").isEqualTo(usual);
        assertThat(ClusterReadiness.timeoutForLoad(1.5, 2)).isEqualTo(usual);
        assertThat(ClusterReadiness.timeoutForLoad(8, 2)).isEqualTo(usual.multipliedBy(4));
        assertThat(ClusterReadiness.timeoutForLoad(400, 2)).isEqualTo(usual.multipliedBy(10));
    }

    @Test
    void ignoresStatusFromAnEarlierRun() {
        assertThat(since(node("old", "True", "2025-12-31T23:59:59Z"))).isEmpty();
    }

    /** Heartbeats have a resolution of one second, unlike the start time. */
    @Test
    void aHeartbeatInTheSameSecondCounts() {
        assertThat(since(node("a", "True", "2026-01-01T00:00:00Z")))
                .containsExactly(new NodeReport("a", true, "", false, "", "", ""));
    }

    @Test
    void aNotReadyNodeWithAReasonHasReported() {
        assertThat(since(node("a", "False", "2026-01-01T00:00:05Z")))
                .containsExactly(new NodeReport("a", false, "because", false, "", "", ""));
    }

    @Test
    void onlyTheNodesOfThisHostFailItsStart() {
        var readiness =
                ClusterReadiness.of(
                        List.of(
                                node("a", "True", null),
                                node("b", "False", null),
                                node("far", "False", null)));

        assertThat(readiness.failure(List.of("a"))).isEmpty();
        assertThat(readiness.failure(List.of("a", "b")))
                .contains("the cluster is running, but b is NotReady: because");
    }

    @Test
    void upWarnsOfANodeWithoutRules() {
        var node =
                new NodeBuilder(node("a", "True", "2026-01-01T00:00:05Z"))
                        .editStatus()
                        .addNewCondition()
                        .withType("NetworkRulesUnavailable")
                        .withStatus("True")
                        .withMessage("no nft")
                        .endCondition()
                        .endStatus()
                        .build();
        var reports = since(node);
        assertThat(reports.getFirst().warningLine()).contains("Warning: on a, no nft");
        node.getStatus().getConditions().getLast().setStatus("Unknown");
        assertThat(since(node)).as("up waits for the first attempt").isEmpty();
    }

    /** Controllers on another host mark a lost node as Unknown. */
    @Test
    void aNodeMarkedUnknownHasNotReported() {
        assertThat(since(node("a", "Unknown", "2026-01-01T00:00:05Z"))).isEmpty();
    }

    /**
     * Regression test: {@code up} printed "0 of 1 nodes ready" while the node's Pod CIDR was still
     * being allocated.
     */
    @Test
    void waitsForANodeWithoutAPodCidr() {
        var registered = node("a", "False", "2026-01-01T00:00:05Z");
        assertThat(ClusterReadiness.of(List.of(registered)).isSettled()).isTrue();
        registered
                .getStatus()
                .getConditions()
                .getFirst()
                .setMessage("container runtime network not ready: NetworkReady=false");
        assertThat(ClusterReadiness.of(List.of(registered)).isSettled()).isFalse();
    }

    @Test
    void aNodeThatWasOnlyRegisteredHasNotReported() {
        var registered =
                new NodeBuilder().withNewMetadata().withName("a").endMetadata().withNewStatus();
        assertThat(since(registered.endStatus().build())).isEmpty();
    }

    /** Otherwise a Node created by a user would make every later start fail. */
    @Test
    void aNodeWithoutAStatusHasNotReported() {
        var created = new NodeBuilder().withNewMetadata().withName("mine").endMetadata().build();
        assertThat(since(created, node("a", "True", "2026-01-01T00:00:05Z")))
                .containsExactly(new NodeReport("a", true, "", false, "", "", ""));
    }
}
