package dev.kaptan.agent.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.volume.ClusterDnsSettings;
import dev.kaptan.agent.volume.KubeletManagedFileWriter;
import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.PodIdentity;

import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

@Timeout(60)
class NodePodStopperTest {

    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {namespace: default, name: %1$s, uid: %1$s}
            spec:
              terminationGracePeriodSeconds: %2$d
              priority: %3$d
              initContainers: [{name: sidecar, restartPolicy: Always}]
              containers: [{name: main, lifecycle: {preStop: {exec: {command: [flush]}}}}]
            """;

    @TempDir Path node;
    private final List<Container> containers = new ArrayList<>();
    private final List<String> calls = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, Duration> graces = new ConcurrentHashMap<>();

    private ContainerRuntime runtime() {
        return (ContainerRuntime)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {ContainerRuntime.class},
                        (proxy, method, arguments) ->
                                switch (method.getName()) {
                                    case "containers" -> containers;
                                    case "sandboxes" -> List.of();
                                    case "exec" -> {
                                        calls.add(arguments[1] + " " + arguments[0]);
                                        yield new ExecResult(0, new byte[0], new byte[0]);
                                    }
                                    case "stopContainer" -> {
                                        calls.add("stop " + arguments[0]);
                                        yield graces.put(
                                                (String) arguments[0], (Duration) arguments[1]);
                                    }
                                    default ->
                                            throw new UnsupportedOperationException(
                                                    method.getName());
                                });
    }

    private void runContainer(String pod, String name, Map<String, String> labels) {
        containers.add(
                new Container(
                        pod + "/" + name,
                        "sandbox",
                        new PodIdentity("default", pod, pod),
                        name,
                        0,
                        "image",
                        "image",
                        new ContainerState.Running(Instant.EPOCH),
                        labels,
                        Instant.EPOCH));
    }

    private void runPod(String name, long graceSeconds, int priority) {
        var pod =
                ModelSerialization.SHARED.unmarshal(
                        POD.formatted(name, graceSeconds, priority), Pod.class);
        pod.getSpec().setDnsPolicy("Default");
        new KubeletManagedFileWriter(
                        new PodDirectories(node),
                        node,
                        () ->
                                new ClusterDnsSettings(
                                        List.of(), "cluster.local", List.of("10.0.0.1")))
                .write(pod, "sandbox", name, List.of("10.1.0.2"));
        runContainer(name, "sidecar", Map.of());
        runContainer(name, "main", Map.of());
    }

    private void stop(String... pods) {
        new NodePodStopper(runtime(), node, each -> false).stop(Set.of(pods));
    }

    @Test
    void runsTheHookThenStopsTheContainerThenItsSidecarAndCriticalPodsLast() {
        runPod("driver", 30, PodAccessors.SYSTEM_CRITICAL);
        runPod("db", 90, 0);
        runPod("foreign", 30, 0);

        stop("driver", "db");

        assertThat(calls)
                .containsExactly(
                        "[flush] db/main",
                        "stop db/main",
                        "stop db/sidecar",
                        "[flush] driver/main",
                        "stop driver/main",
                        "stop driver/sidecar");
        assertThat(graces.get("db/main")).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(90));
    }

    @Test
    void aGracePeriodOfDaysEndsBeforeTheTimeout() {
        runPod("queue", Duration.ofDays(7).toSeconds(), 0);

        stop("queue");

        assertThat(graces.get("queue/main"))
                .isBetween(Duration.ofMinutes(9), NodePodStopper.TIMEOUT);
    }

    @Test
    void aPodWithoutARecordedSpecStillGetsItsGracePeriod() {
        runContainer("old", "main", Map.of(ContainerLabels.GRACE_SECONDS, "120"));

        stop("old");

        assertThat(graces.get("old/main"))
                .isBetween(Duration.ofSeconds(90), Duration.ofSeconds(120));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theMarkerOfAnEarlierProcessWithTheSameIdHasNoEffect() throws IOException {
        var marker = new NodeStopMarker(node);
        marker.set();
        assertThat(marker.isSet()).isTrue();

        Files.writeString(node.resolve("stopping"), ProcessHandle.current().pid() + " 1");

        assertThat(marker.isSet()).isFalse();
    }
}
