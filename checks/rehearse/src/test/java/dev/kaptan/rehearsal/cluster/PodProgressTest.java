package dev.kaptan.rehearsal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.rehearsal.judge.ClusterState;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

class PodProgressTest {

    private static final String RUNNING = "'state': {'running': {}}";

    private final PodProgress progress = new PodProgress(Duration.ofSeconds(60), Instant.EPOCH);
    private boolean pulling;

    private static ObjectNode pod(String name, boolean ready, String status) {
        var text =
                """
                {'apiVersion': 'v1', 'kind': 'Pod', 'metadata': {'name': '%s', 'uid': '%1$s'},
                 'spec': {'nodeName': 'one', 'restartPolicy': 'Always', 'containers': [{'name': 'main'}]},
                 'status': {'conditions': [{'type': 'Ready', 'status': '%s'}],
                            'containerStatuses': [{'name': 'main', 'ready': %s, %s}]}}
                """;
        return (ObjectNode)
                Json.parse(
                        text.formatted(name, ready ? "True" : "False", ready, status)
                                .replace('\'', '"'));
    }

    private static ObjectNode crashed(int restarts) {
        return pod(
                "app",
                false,
                "'restartCount': %d, 'state': {'waiting': {'reason': 'CrashLoopBackOff'}}, 'lastState': {'terminated': {}}"
                        .formatted(restarts));
    }

    private boolean isUnderWayAt(int second, ObjectNode... pods) {
        return progress.isUnderWay(
                new ClusterState(List.of(pods), Map.of()),
                Instant.ofEpochSecond(second),
                any -> pulling);
    }

    @Test
    void aContainerWithoutProbesMustStayUpForAWhile() {
        assertThat(isUnderWayAt(0, pod("app", true, RUNNING))).isTrue();
        assertThat(isUnderWayAt(3, pod("app", true, RUNNING))).isFalse();
    }

    @Test
    void aCrashIsFinalAfterTwoRestarts() {
        assertThat(isUnderWayAt(1, crashed(1))).isTrue();
        assertThat(isUnderWayAt(11, crashed(2))).isFalse();
    }

    @Test
    void aCrashBeforeAnotherPodBecameReadyIsNotFinal() {
        assertThat(isUnderWayAt(11, crashed(2), pod("database", false, RUNNING))).isTrue();
        assertThat(isUnderWayAt(15, crashed(2), pod("database", true, RUNNING))).isTrue();
        assertThat(isUnderWayAt(25, crashed(2), pod("database", true, RUNNING))).isTrue();
        assertThat(isUnderWayAt(31, crashed(3), pod("database", true, RUNNING))).isFalse();
    }

    @Test
    void aPodThatStaysUnreadyIsAwaitedOnceUntilTheClusterChanges() {
        var unready = pod("app", false, RUNNING);

        assertThat(isUnderWayAt(0, unready)).isTrue();
        assertThat(isUnderWayAt(59, unready)).isTrue();
        assertThat(isUnderWayAt(60, unready)).isFalse();
        assertThat(isUnderWayAt(61, unready, pod("other", true, RUNNING))).isTrue();
        assertThat(isUnderWayAt(65, unready, pod("other", true, RUNNING))).isFalse();
        progress.retry(Instant.ofEpochSecond(70));
        assertThat(isUnderWayAt(71, unready)).isTrue();
    }

    @Test
    void aPullMayTakeLongerThanTheTimeout() {
        var waiting = pod("app", false, "'state': {'waiting': {'reason': 'ContainerCreating'}}");
        pulling = true;

        assertThat(isUnderWayAt(0, waiting)).isTrue();
        assertThat(isUnderWayAt(300, waiting)).isTrue();
        pulling = false;
        assertThat(isUnderWayAt(301, waiting)).as("its container has yet to start").isTrue();
    }
}
