package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.CollectingLogSink;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.LocalRegistry;
import dev.kaptan.runtime.LogFollower;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.TestCommands;
import dev.kaptan.runtime.TestServers;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.runtime.cri.network.CniBridgeNetwork;
import dev.kaptan.runtime.cri.network.CniSettings;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tests behavior that is specific to CRI engines. */
@NeedsContainerd
class CriEngineIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static TestContainerd containerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> containerd = TestContainerd.of(context);

    private ContainerRuntime runtime;

    @BeforeEach
    void open() {
        runtime = containerd.node("a").open();
        runtime.updatePodCidr(List.of(containerd.node("a").podCidr()));
    }

    @AfterEach
    void close() {
        runtime.close();
        containerd.node("a").close();
    }

    @Test
    void recoversAllStateAfterAnEngineRestart() throws Exception {
        Set<String> hints = ConcurrentHashMap.newKeySet();
        runtime.onChange(hints::add);
        var spec = SandboxSpec.plain(TestSpecs.pod("survivor"), 0);
        String id = TestServers.start(runtime, spec, TestCommands.GREETS_THEN_WAITS);
        var log = new CollectingLogSink();
        var follower = new LogFollower(runtime, id, log);
        Polling.await("first line", TIMEOUT).until(() -> log.stdout().equals("hello\n"));
        containerd.stop();
        assertThatThrownBy(() -> runtime.containers())
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.ENGINE_UNAVAILABLE));
        hints.clear();
        containerd.startAgain();
        Polling.await("hint to relist everything", TIMEOUT).until(() -> hints.contains(""));
        assertThat(runtime.container(id).state()).isInstanceOf(ContainerState.Running.class);
        assertThat(follower.isDone()).isFalse();
        runtime.stopContainer(id, Duration.ofSeconds(20));
        Polling.await("hint at the container", TIMEOUT).until(() -> hints.contains(id));
        follower.awaitEnd(TIMEOUT);
        assertThat(log.stdout()).isEqualTo("hello\n");
    }

    @Test
    void losesNoLineWhileLogsAreRotated() throws Exception {
        var script = "for i in $(seq 40); do seq $((i * 100 - 99)) $((i * 100)); sleep 0.05; done";
        String id =
                TestServers.start(
                        runtime,
                        SandboxSpec.plain(TestSpecs.pod("talker"), 0),
                        List.of("sh", "-c", script));
        var followed = new CollectingLogSink();
        var follower = new LogFollower(runtime, id, followed);
        var settings = containerd.settings("a").with(new LogRotation("8k", 100));
        try (var criClient = new CriClient(settings.socket(), settings.callTimeout());
                var logs = logs(criClient, settings)) {
            while (!follower.isDone()) {
                logs.rotate();
                Thread.sleep(20);
            }
        }
        String expected =
                IntStream.rangeClosed(1, 4000)
                        .mapToObj(i -> i + "\n")
                        .collect(Collectors.joining());
        assertThat(followed.stdout()).isEqualTo(expected);
        var read = new CollectingLogSink();
        runtime.readLogs(id, LogOptions.all(), read);
        assertThat(read.stdout()).isEqualTo(expected);
        try (var files = Files.walk(settings.logDirectory())) {
            // The number of rotations depends on how often this thread ran.
            assertThat(files.filter(Files::isRegularFile))
                    .filteredOn(file -> file.toString().contains("talker"))
                    .hasSizeGreaterThan(1);
        }
    }

    private static CriLogService logs(CriClient criClient, CriSettings settings) {
        var network =
                new CniBridgeNetwork(settings.node(), (CniSettings.Bridge) settings.network());

        var sandboxes = new CriSandboxClient(criClient, settings, network);
        var containers = new CriContainerClient(criClient, settings, sandboxes);
        return new CriLogService(criClient, settings, containers, InstantSource.system());
    }

    @Test
    void pullsWithCredentialsAndRemovesUnusedImages() throws Exception {
        try (var registry = new LocalRegistry(runtime.info().architecture())) {
            String reference = registry.reference("private/thing:1");
            assertPullFails(reference, null);
            assertPullFails(reference, credentials("wrong"));
            Image image = runtime.pullImage(reference, credentials(LocalRegistry.PASSWORD));
            assertThat(image.tags()).containsExactly(reference);
            assertThat(image.digests())
                    .singleElement()
                    .asString()
                    .contains("private/thing@sha256:");
            assertThat(image.user()).isEqualTo("77");
            assertThat(image.stopSignal()).isEqualTo("SIGQUIT");
            assertThat(runtime.image(image.digests().getFirst())).isEqualTo(image);
            runtime.removeImage(image.id());
            runtime.removeImage(image.id());
            assertThat(runtime.image(reference)).isNull();
        }
    }

    private void assertPullFails(String reference, RegistryCredentials credentials) {
        assertThatThrownBy(() -> runtime.pullImage(reference, credentials))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.IMAGE_PULL))
                .hasMessageContaining("private/thing:1");
    }

    private static RegistryCredentials credentials(String password) {
        return new RegistryCredentials(LocalRegistry.USER, password, "");
    }

    @Test
    void keepsAnImageThatAContainerUses() {
        TestServers.start(
                runtime, SandboxSpec.plain(TestSpecs.pod("user"), 0), TestCommands.FOREVER);
        String id = runtime.image(TestSpecs.BUSYBOX).id();
        assertThatThrownBy(() -> runtime.removeImage(id))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageContaining("is being used by");
        assertThat(runtime.image(id)).isNotNull();
    }
}
