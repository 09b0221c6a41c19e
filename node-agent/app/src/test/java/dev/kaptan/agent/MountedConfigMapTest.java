package dev.kaptan.agent;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Tests that the whole agent updates a mounted ConfigMap long before its periodic refresh. */
@Tag("nightly")
class MountedConfigMapTest {
    @Test
    void aChangeReachesTheVolumeOfARunningPod(@TempDir Path directory) throws Exception {
        var runtime =
                new InMemoryContainerRuntime(
                                Clock.systemUTC(), spec -> SimulatedBehavior.runsForever())
                        .withImage("busybox:1.36");
        try (var api = new TestApiServer();
                var agent =
                        AgentUnderTest.start(
                                api, directory.resolve("data"), new TestPki(directory), runtime)) {
            AgentUnderTest.assignPodCidr(api);
            var map =
                    api.create(
                            new ConfigMapBuilder()
                                    .withNewMetadata()
                                    .withNamespace("default")
                                    .withName("settings")
                                    .endMetadata()
                                    .addToData("k", "0")
                                    .build());
            var pod =
                    api.create(
                            TestPods.mountingAll(
                                    new PodBuilder(TestPods.bound("web", "busybox:1.36"))
                                            .editSpec()
                                            .addNewVolume()
                                            .withName("v")
                                            .withNewConfigMap()
                                            .withName("settings")
                                            .endConfigMap()
                                            .endVolume()
                                            .endSpec()
                                            .build()));
            Polling.await("the Pod runs")
                    .until(() -> "Running".equals(api.pod("web").getStatus().getPhase()));

            var file =
                    directory.resolve(
                            "data/pods/%s/volumes/kubernetes.io~configmap/v/k"
                                    .formatted(pod.getMetadata().getUid()));
            for (var value : List.of("1", "2", "3")) {
                api.merge(api.client.resource(map), "{\"data\":{\"k\":\"%s\"}}".formatted(value));
                Polling.await(Duration.ofSeconds(40))
                        .ignoreExceptions()
                        .until(() -> Files.readString(file).equals(value));
            }
        }
    }
}
