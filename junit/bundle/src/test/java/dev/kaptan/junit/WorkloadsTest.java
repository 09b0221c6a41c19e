package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

@KaptanTest(nodes = 2)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WorkloadsTest {
    private static final int TIMEOUT_SECONDS = 60;

    @Test
    @Manifests("web.yaml")
    void aDeploymentOfThreeBecomesReady(KubernetesClient client) {
        client.apps()
                .deployments()
                .withName("web")
                .waitUntilReady(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(client.pods().list().getItems())
                .hasSize(3)
                .allSatisfy(pod -> assertThat(pod.getSpec().getNodeName()).startsWith("node-"))
                .extracting(pod -> pod.getStatus().getPodIP())
                .doesNotHaveDuplicates();
    }

    /** {@code kubectl describe} shows the source under From, and alerts select Events by it. */
    @Test
    @Order(1) // the nodes' Events expire when another test advances the clock
    @Manifests("web.yaml")
    void eventsNameTheControllerThatSentThem(KubernetesClient client) {
        await(
                client.v1().events(),
                events ->
                        sources(events)
                                .containsAll(
                                        Set.of(
                                                "ScalingReplicaSet deployment-controller",
                                                "SuccessfulCreate replicaset-controller",
                                                "Scheduled default-scheduler",
                                                "Started kubelet")));
        await(
                client.v1().events().inNamespace("default"),
                events -> sources(events).contains("RegisteredNode node-controller"));
    }

    private static Set<String> sources(List<Event> events) {
        return events.stream()
                .filter(event ->
                        event.getReportingComponent().equals(event.getSource().getComponent()))
                .map(event -> event.getReason() + " " + event.getReportingComponent())
                .collect(Collectors.toSet());
    }

    @Test
    @Manifests("nightly.yaml")
    void aCronJobRunsWhenTheTestAdvancesTheClock(Kaptan cluster, KubernetesClient client) {
        cluster.advance(Duration.ofDays(1));
        await(
                client.batch().v1().jobs(),
                jobs ->
                        jobs.stream()
                                .anyMatch(job ->
                                        Integer.valueOf(1).equals(job.getStatus().getSucceeded())));
    }

    @Test
    @Manifests("web.yaml")
    void podsOfALostNodeAreReplacedAfterFiveMinutes(Kaptan cluster, KubernetesClient client) {
        client.apps()
                .deployments()
                .withName("web")
                .waitUntilReady(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        cluster.loseNode("node-1");
        try {
            client.nodes()
                    .withName("node-1")
                    .waitUntilCondition(
                            node -> node.getSpec().getTaints().size() == 2,
                            TIMEOUT_SECONDS,
                            TimeUnit.SECONDS);
            var replaced =
                    client.pods()
                            .informOnCondition(pods ->
                                    pods.stream().filter(pod -> runsOn(pod, "node-2")).count() == 3)
                            .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            while (!replaced.isDone()) {
                cluster.advance(Duration.ofMinutes(6));
            }
            replaced.join();
        } finally {
            cluster.recoverNode("node-1");
        }
    }

    @Test
    void aNodeIsLostAndRecoveredWhileItsControllerUpdatesIt(
            Kaptan cluster, KubernetesClient client) {
        for (int i = 0; i < 20; i++) {
            cluster.loseNode("node-2");
            cluster.recoverNode("node-2");
        }
        cluster.awaitIdle();
        assertThat(client.nodes().withName("node-2").isReady()).isTrue();
    }

    @Test
    @Manifests("simulated.yaml")
    void podsFollowTheirSimulateAnnotation(KubernetesClient client) {
        awaitPod(client, "failing", pod -> pod.getStatus().getPhase().equals("Failed"));
        var slow = awaitPod(client, "slow", pod -> pod.getStatus().getPhase().equals("Running"));
        assertThat(slow.getStatus().getContainerStatuses().getFirst().getReady()).isFalse();
        awaitPod(
                client,
                "mistyped",
                pod ->
                        pod.getStatus()
                                .toString()
                                .contains(
                                        "kaptan.dev/simulate: 'explodes' is none of ready,"
                                                + " never-starts, never-ready, succeeds, fails"));
    }

    private static boolean runsOn(Pod pod, String node) {
        return node.equals(pod.getSpec().getNodeName())
                && "Running".equals(pod.getStatus().getPhase());
    }

    private static Pod awaitPod(KubernetesClient client, String name, Predicate<Pod> desired) {
        return client.pods()
                .withName(name)
                .waitUntilCondition(desired, TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private static <T> void await(Informable<T> objects, Predicate<List<T>> desired) {
        objects.informOnCondition(desired).orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }
}
