package dev.kaptan.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.admission.Reservation;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.plugin.scheduler.BindPlugin;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.Handle;
import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PermitPlugin;
import dev.kaptan.plugin.scheduler.PermitResult;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ReservePlugin;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.plugin.scheduler.WaitingPod;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * The scheduler service with a plugin bean that works, throws and blocks at each extension point.
 */
class AddedPluginsTest {

    private static final String CONFIG =
            """
            apiVersion: kubescheduler.config.k8s.io/v1
            kind: KubeSchedulerConfiguration
            profiles:
            - schedulerName: default-scheduler
              plugins: {score: {enabled: [{name: Scripted, weight: 50}]}}
            - schedulerName: plain
              plugins: {multiPoint: {disabled: [{name: Scripted}]}}
            """;

    private static final Semaphore BLOCKED = new Semaphore(0);
    private static final CompletableFuture<Void> LATE = new CompletableFuture<>();
    private static final Set<String> UNRESERVED = ConcurrentHashMap.newKeySet();
    private static final TestApiServer SERVER = new TestApiServer();
    private static final KubernetesClient CLIENT = SERVER.client;
    private static ConfigurableApplicationContext service;

    @Configuration(proxyBeanMethods = false)
    static class PluginBeans {
        @Bean
        Scripted scripted() {
            return new Scripted();
        }
    }

    /** Excludes Node a, prefers Node c, and otherwise acts as the Pod's name says. */
    static final class Scripted
            implements FilterPlugin, ScorePlugin, ReservePlugin, PermitPlugin, BindPlugin {
        private volatile Handle handle;

        private static void misbehave(String phase, PodInfo pod) {
            if (pod.name().equals(phase + "-throw")) {
                throw new StackOverflowError();
            } else if (pod.name().equals(phase + "-block")) {
                BLOCKED.acquireUninterruptibly();
            }
        }

        @Override
        public void initialize(Handle given) {
            handle = given;
        }

        @Override
        public Duration timeout() {
            return Duration.ofMillis(400);
        }

        @Override
        public NodePredicate preFilter(PodInfo pod, Snapshot snapshot) {
            return node -> {
                misbehave("filter", pod);
                return node.name().equals("a") || pod.name().equals("nowhere")
                        ? FilterResult.unresolvable("node(s) were excluded")
                        : FilterResult.FEASIBLE;
            };
        }

        @Override
        public long[] score(PodInfo pod, List<? extends NodeInfo> nodes, Snapshot snapshot) {
            misbehave("score", pod);
            long best = pod.name().equals("score-range") ? MAX_SCORE + 1 : MAX_SCORE;
            return nodes.stream().mapToLong(node -> node.name().equals("b") ? 0 : best).toArray();
        }

        @Override
        public Reservation reserve(PodInfo pod, String nodeName) {
            misbehave("reserve", pod);
            if (pod.name().equals("late")) {
                LATE.join();
            }
            return new Reservation() {
                @Override
                public void preBind() {
                    misbehave("prebind", pod);
                }

                @Override
                public void unreserve() {
                    UNRESERVED.add(pod.name());
                }
            };
        }

        @Override
        public PermitResult permit(PodInfo pod, String nodeName) {
            misbehave("permit", pod);
            return switch (pod.name()) {
                case "rejected" -> new PermitResult.Rejected("not today");
                case "impatient" -> new PermitResult.Wait(Duration.ofMillis(10));
                case "waiting" -> new PermitResult.Wait(Duration.ofMinutes(5));
                default -> PermitResult.ALLOWED;
            };
        }

        @Override
        public boolean bind(PodInfo pod, String nodeName) {
            misbehave("bind", pod);
            if (!pod.name().equals("bound-by-plugin")) {
                return false;
            }
            var binding =
                    new BindingBuilder()
                            .withNewMetadata()
                            .withName(pod.name())
                            .withAnnotations(Map.of("by", name()))
                            .endMetadata()
                            .withNewTarget()
                            .withKind("Node")
                            .withName(nodeName)
                            .endTarget()
                            .build();
            handle.client().bindings().inNamespace(pod.namespace()).resource(binding).create();
            return true;
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        for (String name : List.of("a", "b", "c")) {
            CLIENT.resource(
                            """
                            apiVersion: v1
                            kind: Node
                            metadata: {name: %s}
                            status: {allocatable: {cpu: '4', memory: 8Gi, pods: '110'}}
                            """
                                    .formatted(name))
                    .create();
        }
        service =
                SchedulerApplication.start(
                        "--spring.main.sources=" + PluginBeans.class.getName(),
                        "--server.port=0",
                        "--kaptan.client.master=" + SERVER.url(),
                        "--kaptan.scheduler.leader-elect=false",
                        "--kaptan.scheduler.config="
                                + Files.writeString(directory.resolve("config.yaml"), CONFIG));
    }

    @AfterAll
    static void stop() {
        service.close();
        BLOCKED.release(1000);
        SERVER.close();
    }

    private static void create(String name, String scheduler) {
        CLIENT.resource(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: %s, namespace: default}
                        spec:
                          schedulerName: %s
                          tolerations: [{operator: Exists}]
                          containers: [{name: c, image: busybox}]
                        """
                                .formatted(name, scheduler))
                .create();
    }

    private static Pod pod(String name) {
        return CLIENT.pods().inNamespace("default").withName(name).get();
    }

    private static String awaitNode(String name) {
        return Polling.await(name + " is bound")
                .until(() -> pod(name).getSpec().getNodeName(), node -> node != null);
    }

    private static void assertFails(String name, String message) {
        create(name, "default-scheduler");
        Polling.await(name + " has failed")
                .untilAsserted(() ->
                        assertThat(
                                        pod(name).getStatus().getConditions().stream()
                                                .map(PodCondition::getMessage)
                                                .collect(Collectors.joining()))
                                .contains(message));
        assertThat(pod(name).getSpec().getNodeName()).isNull();
        CLIENT.pods().inNamespace("default").withName(name).delete();
    }

    @Test
    void filtersScoresAndBinds() {
        create("bound-by-plugin", "default-scheduler");
        assertThat(awaitNode("bound-by-plugin")).isEqualTo("c");
        assertThat(pod("bound-by-plugin").getMetadata().getAnnotations())
                .containsEntry("by", "Scripted");
        assertFails("nowhere", "0/3 nodes are available: 3 node(s) were excluded.");
        assertFails("score-range", "one score from 0 to 100");
    }

    @Test
    void aWaitingPodIsBoundOnceItIsAllowed() {
        var handle = service.getBean(Scripted.class).handle;
        create("waiting", "default-scheduler");
        Polling.await("the Pod waits")
                .until(() ->
                        handle.waitingPods().stream()
                                .anyMatch(each -> each.pod().name().equals("waiting")));
        create("meanwhile", "default-scheduler");
        awaitNode("meanwhile");
        assertThat(pod("waiting").getSpec().getNodeName()).isNull();
        handle.waitingPods().forEach(WaitingPod::allow);
        awaitNode("waiting");
        assertThat(UNRESERVED).doesNotContain("waiting", "meanwhile");
    }

    @Test
    void aPodWithoutAPermitIsUnreserved() {
        assertFails("rejected", "plugin \"Scripted\" rejected the Pod: not today");
        assertFails("impatient", "plugin \"Scripted\" rejected the Pod: not allowed within 10 ms");
        assertThat(UNRESERVED).contains("rejected", "impatient");
    }

    @ParameterizedTest
    @ValueSource(strings = {"filter", "score", "reserve", "permit", "prebind", "bind"})
    void aBrokenCallFailsOnlyItsPod(String phase) {
        assertFails(phase + "-throw", "plugin \"Scripted\" failed: java.lang.StackOverflowError");
        assertFails(phase + "-block", "plugin \"Scripted\" failed: timed out after 400 ms");
        create("after-" + phase, "default-scheduler");
        assertThat(awaitNode("after-" + phase)).isEqualTo("c");
    }

    @Test
    void aReservationThatArrivesAfterItsTimeoutIsReleased() {
        assertFails("late", "plugin \"Scripted\" failed: timed out after 400 ms");
        assertThat(UNRESERVED).doesNotContain("late");

        LATE.complete(null);

        Polling.await("the release").until(() -> UNRESERVED.contains("late"));
    }

    @Test
    void aProfileDisablesThePluginByName() {
        create("nowhere", "plain");
        awaitNode("nowhere");
        CLIENT.pods().inNamespace("default").withName("nowhere").withGracePeriod(0).delete();
    }
}
