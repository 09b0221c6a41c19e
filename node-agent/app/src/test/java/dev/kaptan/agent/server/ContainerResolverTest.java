package dev.kaptan.agent.server;

import static dev.kaptan.agent.testing.AgentUnderTest.NODE;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.container.ContainerSpecFactory;
import dev.kaptan.agent.container.SeccompProfileLoader;
import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.staticpod.StaticPodSource;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Tests requests that arrive right after the agent has started. */
@Timeout(60)
class ContainerResolverTest {

    private TestApiServer api;
    private SharedInformers informers;
    private NodePodSource pods;
    private RuntimePodCache view;

    @BeforeEach
    void start() {
        api = new TestApiServer();
        api.create(TestPods.bound("one", "busybox:1.36"));
        informers = new SharedInformers(api.client, SkippedObjectListener.toLog());
        pods =
                new NodePodSource(
                        informers.of(WatchedResource.of(Pod.class, "spec.nodeName=" + NODE)),
                        new StaticPodSource(Path.of("none"), NODE, uid -> false),
                        pod -> pod);
        var runtime =
                new InMemoryContainerRuntime(
                        Clock.systemUTC(), spec -> SimulatedBehavior.runsForever());
        view = new RuntimePodCache(runtime, uid -> true, took -> {});
    }

    @AfterEach
    void stop() {
        informers.close();
        api.close();
    }

    private PodOrContainerLookupException rejection(Duration timeout) {
        try {
            new ContainerResolver(pods, view, timeout).running("default", "one", "app");
            throw new AssertionError("there is no such container");
        } catch (PodOrContainerLookupException e) {
            return e;
        }
    }

    @Test
    void waitsForTheInitialSyncOfApiAndRuntime() {
        var response =
                CompletableFuture.supplyAsync(
                        () -> rejection(Duration.ofMinutes(1)), Thread::startVirtualThread);
        informers.start();
        view.relist();
        assertThat(response.join()).hasMessage("container not found (\"app\")");
    }

    @Test
    void isUnavailableWhileThePodsAreUnknown() {
        assertThat(rejection(Duration.ZERO).status()).isEqualTo(503);
        view.relist();
        assertThat(rejection(Duration.ZERO).status()).isEqualTo(503);
    }

    /** Otherwise a user could exec into any Pod on the node. */
    @Test
    void doesNotResolveToAPodNamedByAnAnnotation() throws Exception {
        informers.start();
        assertThat(pods.awaitSync(Duration.ofSeconds(30))).isTrue();
        var one = pods.pod("default", "one");
        var other =
                new PodBuilder(TestPods.bound("other", "busybox:1.36"))
                        .editMetadata()
                        .addToAnnotations(PodAccessors.CONFIG_MIRROR, PodAccessors.uid(one))
                        .endMetadata()
                        .build();
        api.create(other);
        var object =
                Polling.await(Duration.ofSeconds(30))
                        .until(() -> object("other"), Objects::nonNull);
        assertThat(pods.pod("default", "other")).isNull();
        assertThat(pods.uid(object)).isEqualTo(PodAccessors.uid(object));
    }

    private Pod object(String name) {
        return pods.apiObjects().stream()
                .filter(pod -> pod.getMetadata().getName().equals(name))
                .findFirst()
                .orElse(null);
    }

    @Test
    void findsThePreviousInstanceFromTheContainerStatus() throws Exception {
        informers.start();
        assertThat(pods.awaitSync(Duration.ofSeconds(30))).isTrue();
        var pod = pods.pod("default", "one");
        var runtime =
                new InMemoryContainerRuntime(
                        Clock.systemUTC(), spec -> SimulatedBehavior.exits(1, Duration.ZERO));
        runtime.withImage("busybox:1.36").updatePodCidr(List.of("10.244.0.0/24"));
        var identity = PodAccessors.identity(pod);
        var sandbox = runtime.runSandbox(SandboxSpec.plain(identity, 0));
        var specs =
                new ContainerSpecFactory(
                        1L << 30, new SeccompProfileLoader(Path.of("none"), true, List.of()));
        var image = Objects.requireNonNull(runtime.image("busybox:1.36"));
        for (int attempt = 0; attempt < 2; attempt++) {
            var run =
                    new ContainerSpecFactory.InstanceConfig(
                            attempt, 0, image, Map.of(), List.of(), List.of());
            runtime.startContainer(
                    runtime.createContainer(
                            sandbox,
                            specs.of(pod, PodContainer.mainContainers(pod).getFirst(), run)));
        }
        view = new RuntimePodCache(runtime, uid -> true, took -> {});
        view.relist();
        var runs = view.of(identity.uid()).instances("app");
        var targets = new ContainerResolver(pods, view, Duration.ZERO);
        assertThatThrownBy(() -> targets.forLogs("default", "one", "app", true))
                .hasMessage("previous terminated container \"app\" in pod \"one\" not found");
        // During backoff, the only instance to show is the one that just exited.
        for (var last : runs) {
            api.updateStatus(
                    new PodBuilder(api.pod("one"))
                            .withNewStatus()
                            .addNewContainerStatus()
                            .withName("app")
                            .withImage("busybox:1.36")
                            .withImageID("")
                            .withReady(false)
                            .withRestartCount(1)
                            .withNewLastState()
                            .withNewTerminated()
                            .withExitCode(1)
                            .withContainerID("docker://" + last.id())
                            .endTerminated()
                            .endLastState()
                            .endContainerStatus()
                            .endStatus()
                            .build());
            Polling.await(Duration.ofSeconds(30))
                    .until(() -> {
                        try {
                            var found = targets.forLogs("default", "one", "app", true);
                            return found.container().id().equals(last.id());
                        } catch (PodOrContainerLookupException notYet) {
                            return false;
                        }
                    });
        }
    }
}
