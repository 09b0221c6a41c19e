package dev.kaptan.agent.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.EmptyConfigSource;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.SecurityContext;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tests which images are removed when the disk is full, on an engine that also has the user's
 * images.
 */
class ImageGarbageCollectorTest {
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

    @TempDir Path directory;
    private final InMemoryContainerRuntime runtime =
            new InMemoryContainerRuntime(
                            Clock.fixed(START, ZoneOffset.UTC),
                            spec -> SimulatedBehavior.runsForever())
                    .withImage("users:1");
    private boolean embeddedEngine;
    private Instant now = START;
    private Set<String> volumes = Set.of();
    private ImageOwnership pulled;
    private ImageGarbageCollector collector;

    @BeforeEach
    void restart() {
        pulled = new ImageOwnership(directory.resolve("agent"), embeddedEngine);
        collector =
                new ImageGarbageCollector(
                        runtime, pulled, Duration.ofMinutes(2), () -> volumes, () -> now);
    }

    private Image pull(String reference) {
        return ensure(reference, "Always");
    }

    private Image useBuild(String reference) {
        runtime.withImage(reference);
        return ensure(reference, "IfNotPresent");
    }

    private void collect() {
        restart();
        collector.detectImages();
        now = now.plus(Duration.ofMinutes(2));
        collector.free(Long.MAX_VALUE);
    }

    private static Image withTags(Image image, String... tags) {
        return new Image(image.id(), List.of(tags), List.of(), 0, null, null);
    }

    private Image ensure(String reference, String pullPolicy) {
        var puller =
                new ImagePuller(
                        runtime,
                        new EmptyConfigSource(),
                        pulled,
                        new ImagePullRecords(runtime, directory.resolve("image-pulls")),
                        LocalImageSource.NONE,
                        List.of(),
                        () -> now);
        var container = TestPods.container("app");
        container.setImage(reference);
        container.setImagePullPolicy(pullPolicy);
        var pod = TestPods.pod("Always", container);
        return puller.ensure(
                pod, PodContainer.mainContainers(pod).getFirst(), (reason, message) -> {});
    }

    private void run(Image image) {
        runtime.updatePodCidr(List.of("10.244.0.0/24"));
        var identity = PodAccessors.identity(TestPods.pod("Always", TestPods.container("app")));
        var sandbox = runtime.runSandbox(SandboxSpec.plain(identity, 0));
        runtime.createContainer(
                sandbox,
                new ContainerSpec(
                        identity,
                        "app",
                        0,
                        image.id(),
                        "x",
                        null,
                        null,
                        List.of(),
                        null,
                        List.of(),
                        ContainerResources.bestEffort(),
                        SecurityContext.plain(),
                        false,
                        false,
                        false,
                        null,
                        Map.of(),
                        null,
                        List.of()));
    }

    private List<String> remainingTags() {
        return runtime.images().stream().flatMap(image -> image.tags().stream()).sorted().toList();
    }

    @Test
    void removesOnlyUnusedImagesThatItPulled() {
        pull("users:1");
        pull("unused:1");
        run(pull("used:1"));
        collector.detectImages();
        restart();
        collector.detectImages();
        now = now.plus(Duration.ofMinutes(2));
        assertThat(collector.free(Long.MAX_VALUE)).isPositive();
        assertThat(remainingTags()).containsExactly("used:1", "users:1");
    }

    @Test
    void keepsImagesThatPodsMountAsVolumes() {
        volumes = Set.of(pull("volume:1").id());
        collector.detectImages();
        now = now.plus(Duration.ofMinutes(5));
        assertThat(collector.free(Long.MAX_VALUE)).isZero();
        volumes = Set.of();
        assertThat(collector.free(Long.MAX_VALUE)).isPositive();
    }

    @Test
    void keepsRecentImagesAndStopsWhenEnoughIsFree() {
        pull("old:1");
        collector.detectImages();
        now = now.plus(Duration.ofMinutes(1));
        pull("older-than-nothing:1");
        collector.detectImages();
        assertThat(collector.free(Long.MAX_VALUE)).isZero();
        now = now.plus(Duration.ofMinutes(5));
        collector.free(1);
        assertThat(remainingTags()).containsExactly("older-than-nothing:1", "users:1");
    }

    @Test
    void keepsAnImageThatWasRetagged() {
        var image = pull("shared:1");
        assertThat(pulled.isCollectable(image)).isTrue();
        assertThat(pulled.isCollectable(withTags(image, "shared:1", "mine:latest"))).isFalse();
    }

    @Test
    void removesTheBuildsThatPodsRanBeforeANewerOne() {
        runtime.withImage("app:never-ran");
        List.of("app:1", "app:2", "other:1", "app:3", "app:3").forEach(this::useBuild);
        collect();
        assertThat(remainingTags()).containsExactly("app:3", "app:never-ran", "other:1", "users:1");
    }

    @Test
    void aReplacedBuildMayLoseItsTagButNotGainOne() {
        var first = useBuild("app:1");
        useBuild("app:2");
        assertThat(pulled.isCollectable(withTags(first))).isTrue();
        assertThat(pulled.isCollectable(withTags(first, "app:1", "app:release"))).isFalse();
    }

    @Test
    void removesLoadedImagesFromTheEmbeddedEngineButNoBuiltInOne() {
        embeddedEngine = true;
        runtime.withImage("loaded:1").withImage("kaptan.dev/hello:1");
        run(useBuild("used:1"));
        collect();
        assertThat(remainingTags()).containsExactly("kaptan.dev/hello:1", "used:1");
    }

    @Test
    void anImageThatTheUserRemovesAndAddsAgainIsTheUsers() {
        var image = pull("shared:1");
        collector.detectImages();
        runtime.removeImage(image.id());
        collector.detectImages();
        runtime.withImage("shared:1");
        collect();
        assertThat(remainingTags()).contains("shared:1");
    }
}
